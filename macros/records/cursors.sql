{% macro cursor_as_bigint(cursor, fields) -%}
    {#-
        Converts the cursor column of an arrivals table to a bigint with the same order: a whole number, or microseconds or days since 1970.
        Text is read as the model reads a load.
    -#}
    {%- set type = fields.get(cursor, 'bigint') -%}
    {%- if type in integer_types() -%}
        cast({{ cursor }} as bigint)
    {%- elif type in ['timestamp', 'timestamp_ntz'] -%}
        unix_micros({{ as_utc_timestamp(cursor, type) }})
    {%- elif type == 'date' -%}
        cast(unix_date({{ cursor }}) as bigint)
    {%- elif is_text_load(type) or modules.re.fullmatch(whole_number_types(), type) -%}
        {{ load_number(cursor, type) }}
    {%- else -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor', 'names ' ~ cursor ~ ', which is ' ~ type,
            'use a column of whole numbers, timestamps, dates or text'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro comparable_cursor() -%}
    {#- SQL over the arrivals table that can be compared with a cursor_literal. -#}
    {%- set cursor = settings().arrivals_cursor -%}
    {%- do return(comparable_load(cursor, record_fields().get(cursor) if execute else none)) -%}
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
    {%- do return(load_literal(position | int * (86400000000 if type == 'date' else 1), type) | string) -%}
{%- endmacro %}

{% macro lacks_cursor(cursor, fields) -%}
    {#-
        Whether a table row has no usable cursor: null, unreadable text, or a time outside the years 1 to 9999.
        It compares with constants, so that Spark skips files without such rows.
    -#}
    {%- set type = fields.get(cursor) -%}
    {{ cursor_as_bigint(cursor, fields) if is_text_load(type) or (type or '').startswith('decimal') else cursor }} is null
    {%- if type in ['timestamp', 'timestamp_ntz'] %} or {{ cursor }} < {{ typed_cursor_literal(-62135596800000000, type) }}
        or {{ cursor }} > {{ typed_cursor_literal(253402300799999999, type) }}
    {%- endif -%}
{%- endmacro %}

{% macro _cursor_kind() -%}
    {#- The kind of resequencer__arrivals_cursor: whole numbers, dates, timestamps or text. None without a cursor. -#}
    {%- set cursor = settings().arrivals_cursor -%}
    {%- if cursor is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set type = record_fields().get(cursor) if execute else none -%}
    {%- if is_text_load(type) -%}{%- do return('text') -%}{%- endif -%}
    {%- do return('whole numbers' if modules.re.fullmatch(whole_number_types(), type or '') else 'dates' if type == 'date' else 'timestamps') -%}
{%- endmacro %}

{% macro cursor_text(position) -%}
    {#- SQL that shows an intake position of a table as a value of its cursor. -#}
    {%- set by = _cursor_kind() -%}
    {%- if by == 'timestamps' -%}
        {%- do return(utc_text('timestamp_micros(' ~ position ~ ')')) -%}
    {%- elif by == 'text' -%}
        {#- A number of up to 12 digits is in millionths, and a time is shown as seconds since 1970. -#}
        {%- do return('regexp_replace(string(' ~ position ~ " * 0.000001BD), '[.]?0*$|E.*', '')") -%}
    {%- endif -%}
    {%- do return('cast(' ~ ('date_from_unix_date(cast(' ~ position ~ ' as int))' if by == 'dates' else position) ~ ' as string)') -%}
{%- endmacro %}

{% macro lookback_distance() -%}
    {#- resequencer__arrivals_lookback in intake positions: whole numbers, microseconds, or days (rounded up). None is no limit. -#}
    {%- set lookback = settings().lookback -%}
    {%- if lookback is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set by = _cursor_kind() -%}
    {%- if by == 'text' -%}{%- do return(lookback_in(lookback.text, 'string')) -%}{%- endif -%}
    {%- do return(
        lookback.number if by == 'whole numbers' else lookback.us if by == 'timestamps' else (lookback.us + 86399999999) // 86400000000
    ) -%}
{%- endmacro %}

{% macro position_below(position, by) -%}
    {#- The cursor position that is a given distance below another one, but not below the minimum of its type. -#}
    {%- if by is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set least = {'timestamps': -62135596800000000, 'dates': -719162}.get(_cursor_kind(), -9223372036854775808) -%}
    {%- do return([position - by, [least, position] | min] | max) -%}
{%- endmacro %}

{% macro check_lookback() -%}
    {#- Checks that resequencer__arrivals_lookback has the same unit as the cursor. -#}
    {%- set lookback = settings().lookback or {'number': 0, 'us': 0} -%}
    {%- set by = _cursor_kind() -%}
    {%- if by == 'whole numbers' and lookback.number is none -%}
        {%- do setting_error(
            'resequencer__arrivals_lookback',
            'is ' ~ lookback.text ~ ', but ' ~ settings().arrivals_cursor ~ ' is a whole number',
            'use a whole number such as 1000'
        ) -%}
    {%- elif by in ['dates', 'timestamps'] and lookback.us is none -%}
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
    {%- do return((kind or '').removeprefix('messagebox, ') in ['whole numbers', 'dates', 'timestamps', 'text']) -%}
{%- endmacro %}
