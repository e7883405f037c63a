{% macro cursor_as_bigint(cursor, fields) -%}
    {#-
        Converts the cursor column of an arrivals table to a bigint with the same order: a whole number, or microseconds or days since 1970.
    -#}
    {%- set type = fields.get(cursor, 'bigint') -%}
    {%- if type in integer_types() -%}
        cast({{ cursor }} as bigint)
    {%- elif type in ['timestamp', 'timestamp_ntz'] -%}
        unix_micros({{ as_utc_timestamp(cursor, type) }})
    {%- elif type == 'date' -%}
        cast(unix_date({{ cursor }}) as bigint)
    {%- else -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor', 'names ' ~ cursor ~ ', which is ' ~ type, 'use a column of whole numbers, timestamps or dates'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro cursor_literal(position) -%}
    {#- An intake position as a literal of the cursor's type, so that Spark can skip files by it. -#}
    {%- set checked = settings() -%}
    {%- if checked.arrivals_relation is none or not execute -%}
        {%- do return(position | string) -%}
    {%- endif -%}
    {%- do return(typed_cursor_literal(position, record_fields().get(checked.arrivals_cursor))) -%}
{%- endmacro %}

{% macro typed_cursor_literal(position, type) -%}
    {#- A value of a cursor (cursor_as_bigint) as a literal of the cursor's own type. -#}
    {%- if type == 'timestamp' -%}
        {%- do return('timestamp_micros(' ~ position ~ ')') -%}
    {%- elif type == 'timestamp_ntz' -%}
        {#- This avoids the session's time zone, in which some hours occur twice and others never. -#}
        {%- set days, rest_us = (position | int) // 86400000000, (position | int) % 86400000000 -%}
        {%- do return(
            "(cast(date_from_unix_date(" ~ days ~ ") as timestamp_ntz) + make_dt_interval(0, 0, 0, cast(" ~ rest_us
            ~ " as decimal(18, 6)) / 1000000))"
        ) -%}
    {%- elif type == 'date' -%}
        {%- do return('date_from_unix_date(' ~ position ~ ')') -%}
    {%- endif -%}
    {%- do return(position | string) -%}
{%- endmacro %}

{% macro lacks_cursor(cursor, fields) -%}
    {#-
        Whether a table row has no usable cursor: null, or a time outside the years 1 to 9999. It compares with constants, so that Spark
        skips files without such rows.
    -#}
    {%- set type = fields.get(cursor) -%}
    {{ cursor }} is null
    {%- if type in ['timestamp', 'timestamp_ntz'] %} or {{ cursor }} < {{ typed_cursor_literal(-62135596800000000, type) }}
        or {{ cursor }} > {{ typed_cursor_literal(253402300799999999, type) }}
    {%- endif -%}
{%- endmacro %}

{% macro _cursor_kind() -%}
    {#- The kind of resequencer__arrivals_cursor: whole numbers, dates or timestamps. None without a cursor. -#}
    {%- set cursor = settings().arrivals_cursor -%}
    {%- if cursor is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set type = record_fields().get(cursor) if execute else none -%}
    {%- do return('whole numbers' if type in integer_types() else 'dates' if type == 'date' else 'timestamps') -%}
{%- endmacro %}

{% macro cursor_text(position) -%}
    {#- SQL that shows an intake position of a table as a value of its cursor. -#}
    {%- set by = _cursor_kind() -%}
    {%- if by == 'timestamps' -%}
        {%- do return(utc_text('timestamp_micros(' ~ position ~ ')')) -%}
    {%- endif -%}
    {%- do return('cast(' ~ ('date_from_unix_date(cast(' ~ position ~ ' as int))' if by == 'dates' else position) ~ ' as string)') -%}
{%- endmacro %}

{% macro lookback_distance() -%}
    {#- resequencer__arrivals_lookback in intake positions: whole numbers, microseconds, or days (rounded up). -#}
    {%- set lookback = settings().arrivals_lookback -%}
    {%- set by = _cursor_kind() -%}
    {%- do return(
        lookback.number if by == 'whole numbers' else lookback.us if by == 'timestamps' else (lookback.us + 86399999999) // 86400000000
    ) -%}
{%- endmacro %}

{% macro position_below(position, by) -%}
    {#- The cursor position that is a given distance below another one, but not below the minimum of its type. -#}
    {%- set least = {'timestamps': -62135596800000000, 'dates': -719162}.get(_cursor_kind(), -9223372036854775808) -%}
    {%- do return([position - by, [least, position] | min] | max) -%}
{%- endmacro %}

{% macro check_lookback() -%}
    {#- Checks that resequencer__arrivals_lookback has the same unit as the cursor. -#}
    {%- set lookback = settings().arrivals_lookback -%}
    {%- set by = _cursor_kind() -%}
    {%- if by == 'whole numbers' and lookback.number is none -%}
        {%- do setting_error(
            'resequencer__arrivals_lookback',
            'is ' ~ lookback.text ~ ', but ' ~ settings().arrivals_cursor ~ ' is a whole number',
            'use a whole number such as 1000'
        ) -%}
    {%- elif by != 'whole numbers' and lookback.us is none -%}
        {%- do setting_error(
            'resequencer__arrivals_lookback',
            'is ' ~ lookback.text ~ ', but ' ~ settings().arrivals_cursor ~ ' counts by ' ~ by,
            'use a duration such as 1h'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro arrival_position_kind() -%}
    {#-
        The kind of the intake positions: `landing`, the kind of the cursor, or the cursor with its partition columns. Positions of
        different kinds cannot be compared.
    -#}
    {%- set checked = settings() -%}
    {%- if checked.arrivals_relation is not none -%}
        {%- do return(_cursor_kind()) -%}
    {%- elif checked.landing.format == 'table' -%}
        {%- do return(checked.landing.cursor ~ ' of each ' ~ checked.landing.by | join(', ')) -%}
    {%- endif -%}
    {%- do return('landing') -%}
{%- endmacro %}

{% macro batch_position_kind() -%}
    {#-
        The input of a ledger batch: arrivals by their positions (arrival_position_kind), or with subscriptions the output of the
        MessageBox.
    -#}
    {%- do return(('messagebox, ' if has_subscriptions() else '') ~ arrival_position_kind()) -%}
{%- endmacro %}

{% macro is_read_in_place(kind) -%}
    {#- Whether a batch_position_kind is that of a table whose rows are not copied into resequencer__arrivals. -#}
    {%- do return((kind or '').removeprefix('messagebox, ') in ['whole numbers', 'dates', 'timestamps']) -%}
{%- endmacro %}
