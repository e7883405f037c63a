{% macro new_inputs() -%}
    {#-
        The deliveries and actions that this run loads, computed once: {number, has_table, sources: [{kind, input, files}]}. File numbers
        continue across sources.
    -#}
    {%- do compile_if_worthwhile(0) -%}
    {%- set checked = settings() -%}
    {%- set existing = load_relation(this) if execute else none -%}
    {#-
        Get the number before looking for new rows. If another run loads them in between, both runs then have the same number and conflict.
    -#}
    {%- set number = (newest_group(existing, 'ingest_batch') or 0) + 1 -%}
    {%- set ns = namespace(count=0) -%}
    {%- set sources = [] -%}
    {%- for kind, input in {'delivery': checked.deliveries, 'action': checked.actions}.items() if input is not none -%}
        {%- set files = [] -%}
        {%- if input.relation is none -%}
            {%- set files = with_readability(
                input, with_plans(input, new_landing_files(existing, input, 'nullif(place, 9223372036854775807)'))
            ) -%}
            {%- do expect_records(input, files, number) -%}
            {%- for file in files -%}
                {%- do file.update({'number': file.number + ns.count}) -%}
            {%- endfor -%}
        {%- endif -%}
        {%- set ns.count = ns.count + files | length + 1 -%}
        {%- do sources.append({'kind': kind, 'input': input, 'files': files, 'number': ns.count - 1}) -%}
    {%- endfor -%}
    {%- do compile_if_worthwhile(record_estimate(sources | sum('files', start=[]))) -%}
    {%- do return({'number': number, 'has_table': existing is not none, 'sources': sources}) -%}
{%- endmacro %}
