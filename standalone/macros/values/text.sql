{% macro sql_text(value) -%}
    {#- A Spark SQL literal for any text. Nothing in the text is ever executed. The value none gives null. -#}
    {%- if value is none -%}
        {%- do return('cast(null as string)') -%}
    {%- endif -%}
    {%- if target.type == 'glue' -%}
        {%- do exceptions.raise_compiler_error('dbt-glue is not supported, because it alters the texts in SQL. Fix: use dbt-spark.') -%}
    {%- endif -%}
    {#- Spark replaces ${name} with a setting or an environment variable, even inside a literal. dbt-fabricspark removes /* … */. -#}
    {%- set escaped = (value | string).replace('\\', '\\\\').replace("'", "\\'").replace('${', '$\\{') -%}
    {%- do return("'" ~ (escaped.replace('/*', '/\\*') if target.type == 'fabricspark' else escaped) ~ "'") -%}
{%- endmacro %}

{% macro text_literals(texts) -%}
    {% for text in texts %}{{ resequencer.sql_text(text) }}{{ ', ' if not loop.last }}{% endfor %}
{%- endmacro %}

{% macro pattern_of_text(text) -%}
    {#- A regular expression that matches exactly this text. -#}
    {%- for one in text | list -%}
        {{ '\\' ~ one if one in '\\^[]' else '[' ~ one ~ ']' if one in '.*$|?+(){}' else one }}
    {%- endfor -%}
{%- endmacro %}

{% macro quoted_name(name) -%}
    {#- Quotes any name for Spark SQL. -#}
    {%- do return('`' ~ name.replace('`', '``') ~ '`') -%}
{%- endmacro %}

{% macro struct_of(fields) -%}
    {#- SQL for a struct of {name: SQL}. A needless alias is left out, because the text of a view has a limited length. -#}
    {%- set items = [] -%}
    {%- for name, sql in fields.items() -%}
        {%- set alias = resequencer.quoted_name(name) -%}
        {%- do items.append(sql if sql in [alias, 'payload.' ~ alias] else sql ~ ' as ' ~ alias) -%}
    {%- endfor -%}
    struct({{ items | join(', ') }})
{%- endmacro %}

{% macro numbered_struct(values) -%}
    {#- A table cannot store every name in a struct. A union matches the fields by their order. -#}
    struct({% for sql in values %}{{ sql }} as part_{{ loop.index }}{{ ', ' if not loop.last }}{% endfor %})
{%- endmacro %}

{% macro struct_or_null(fields) -%}
    {% if fields %}{{ resequencer.struct_of(fields) }}{% else %}boolean(null){% endif %}
{%- endmacro %}

{% macro names_where(conditions) -%}
    {#- SQL for an array of the names whose condition is true, from {name: SQL}. -#}
    filter(zip_with(
        array({% for name in conditions %}{{ resequencer.sql_text(name) }}, {% endfor %}''),
        array({% for name in conditions %}{{ conditions[name] }}, {% endfor %}false),
        (_name, _holds) -> if(_holds, _name, null)
    ), _name -> _name is not null)
{%- endmacro %}

{% macro printable(text) -%}
    {#- A text with its control characters escaped, so that no message can drive the terminal. -#}
    {%- set parts = [] -%}
    {%- for part in modules.re.split('([\\x00-\\x1f\\x7f-\\x9f\\u2028\\u2029])', text | string) -%}
        {%- do parts.append(part if loop.index is odd else part.encode('unicode_escape').decode()) -%}
    {%- endfor -%}
    {%- do return(parts | join) -%}
{%- endmacro %}

{% macro first_not_null(values) -%}
    {#- SQL for the first value that is not null. An entry that is none or false is left out. -#}
    {%- set given = values | select | list -%}
    {%- do return('coalesce(' ~ given | join(', ') ~ ')' if given | length > 1 else (given + ['bigint(null)']) | first) -%}
{%- endmacro %}

{% macro shown_time(us) -%}
    {#- Microseconds since 1970 for a message. -#}
    {%- if us is none -%}{%- do return('an unknown time') -%}{%- endif -%}
    {%- if us >= 253402300800000000 -%}{%- do return('a time after the year 9999') -%}{%- endif -%}
    {%- if us < -62135596800000000 -%}{%- do return('a time before the year 1') -%}{%- endif -%}
    {%- do return((modules.datetime.datetime(1970, 1, 1) + modules.datetime.timedelta(microseconds=us)) ~ ' UTC') -%}
{%- endmacro %}

{% macro counted(count, one, several) -%}
    {%- do return('{:,} {}'.format(count, one if count == 1 else several)) -%}
{%- endmacro %}

{% macro text_without_zeros(sql) -%}
    {#- The text of a value. A number has no zeros at the end of its fraction, so 7 is the same text in every type. -#}
    {%- do return(
        'if(typeof(' ~ sql ~ ") rlike '^(decimal|double|float)', regexp_replace(string(" ~ sql ~ '), '
        ~ "'[.]0+$|(?<=^0)E.*|([.][0-9]*[1-9])0+$', '$1'), string(" ~ sql ~ '))'
    ) -%}
{%- endmacro %}

{% macro select_list(columns) -%}
    {#- SQL for the columns {name: SQL}, one per line. -#}
    {%- for name, sql in columns.items() %}{{ sql }} as {{ name }}{{ ',\n            ' if not loop.last }}{% endfor -%}
{%- endmacro %}

{% macro in_one_task(rows, is_small) -%}
    {#- The relation `rows`. A few rows are read by one task, so that Spark needs no shuffle to group or sort them. -#}
    {%- do return('(select /*+ coalesce(1) */ * from ' ~ rows ~ ')' if is_small else rows) -%}
{%- endmacro %}
