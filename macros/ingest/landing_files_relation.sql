{% macro landing_files_relation(files) -%}
    {#-
        The files as a relation: file_number, file_path, file_size (bytes), file_modified_us (since 1970), is_readable, and:
          next         where reading continues in a partition of Kafka or of a table
          first_place  above the places of earlier reads of the file, because a message's uid is made of file and place
          is_untimed   its records arrive at its modification time
          read_state   how far it has been read, as JSON
    -#}
    {%- set rows = [] -%}
    {%- for file in files -%}
        {%- do rows.append([
            file.number, sql_text(file.path), file.size, file.modified_us, file.is_readable | lower,
            'null' if file.next | default(none) is none else file.next,
            (2 * file.known.versions - 1) * 2 ** 32 if file.get('known') is mapping and file.known.versions else 0,
            file.get('is_untimed', false) | lower, sql_text(tojson(file.plan.state)) if file.get('plan') else 'null',
        ] | join(', ')) -%}
    {%- endfor -%}
    select
        cast(col1 as int) as file_number,
        cast(col2 as string) as file_path,
        cast(col3 as bigint) as file_size,
        cast(col4 as bigint) as file_modified_us,
        col5 as is_readable,
        cast(col6 as bigint) as next,
        cast(col7 as bigint) as first_place,
        col8 as is_untimed,
        cast(col9 as string) as read_state
    from values ({{ rows | join('),\n        (') or 'null, null, null, null, true, null, null, false, null' }})
    {{ 'where false' if not files }}
{%- endmacro %}
