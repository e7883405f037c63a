{% macro kafka_manifest(arrivals) -%}
    {#-
        The state of each partition in the manifest of `arrivals` (none on the first run): {path: {topic, partition, next, modified_us}}.
        next is the offset where reading continues. It is none for a partition that a run has seen but not begun.
    -#}
    {%- set manifest = {} -%}
    {%- if arrivals is not none -%}
        {%- set found = run_query(
            'select file_path, max(place) as next, max_by(unix_micros(file_modified_at), intake) as modified_us from ' ~ arrivals
            ~ " where kind = 'file' and file_path rlike '^[A-Za-z0-9._-]+-[0-9]+$' group by file_path"
        ) -%}
        {%- for row in found.rows -%}
            {%- set topic, partition = row.file_path.rsplit('-', 1) -%}
            {%- do manifest.update({row.file_path: {
                'topic': topic, 'partition': partition, 'next': none if row.next is none else row.next | int,
                'modified_us': none if row.modified_us is none else row.modified_us | int,
            }}) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(manifest) -%}
{%- endmacro %}
