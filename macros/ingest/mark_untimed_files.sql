{% macro mark_untimed_files(landing, files) -%}
    {#-
        Sets is_untimed on the files in which no record has arrived_at, unless that column is mapped. Their records arrive with the file.
    -#}
    {%- set doubtful = {} -%}
    {%- for file in files if 'arrived_at' not in settings().columns and file.reader != 'nobody' and not file.plan.get('has_time') -%}
        {%- do doubtful.update({file.path: file}) -%}
    {%- endfor -%}
    {%- set untimed = doubtful | list -%}
    {%- if doubtful and landing.format != 'text' -%}
        {%- set query -%}
            select file_path
            from (select file_path, make_valid_utf8(coalesce(record_json, raw_record)) as json
                from ({{ landing_records(landing, doubtful.values() | list) }}))
            where endswith(rtrim(json), '}')
            group by file_path
            having not bool_or(
                contains(lower(json), 'arrived_at')
                and coalesce(exists(map_entries(from_json(json, 'map<string,string>')),
                    field -> lower(field.key) = 'arrived_at' and field.value <> ''), false)
            )
            order by file_path
        {%- endset -%}
        {%- set untimed = run_query(query).columns[0].values() | list -%}
    {%- endif -%}
    {%- for path in untimed -%}{%- do doubtful[path].update({'is_untimed': true}) -%}{%- endfor -%}
    {%- do _warn_of_unread_files(landing, 'untimed', untimed) if untimed -%}
{%- endmacro %}
