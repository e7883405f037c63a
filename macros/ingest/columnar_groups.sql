{% macro columnar_groups(files) -%}
    {#-
        Parquet or Avro files as lists of those that Spark reads together: all of them, unless that failed (with_readability); then by
        their columns, and no more than landing_reader can name, beyond which Spark would look at all files of the folder. What is wrong
        with a file by itself is read by itself. Files that Python reads go by their view.
    -#}
    {%- set groups, alike, by_view = [], {}, {} -%}
    {%- for file in files if file.reader != 'nobody' -%}
        {%- if file.reader == 'python' -%}
            {%- do by_view.setdefault(file.view, []).append(file) -%}
        {%- elif file.is_readable and file.out_of_range is not defined -%}
            {%- do alike.setdefault(tojson(file.columns | default(none)), []).append(file) -%}
        {%- else -%}
            {%- do groups.append([file]) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for columns, together in alike.items() -%}
        {%- do groups.extend([together] if columns == 'null' else together | batch(100 if together[0].place.may_glob else 1) | list) -%}
    {%- endfor -%}
    {%- do return(groups + by_view.values() | list) -%}
{%- endmacro %}
