{#- The rows of a state table store its truncates. An empty one has them in a note (tables/notes.sql), as hexadecimal JSON. -#}

{% macro note_on_truncates(spec, feed, previous_run) -%}
    {#- A comment for the post-hook, if this run leaves the model empty. -#}
    {%- set may_stay_empty = spec.truncated_when and resequencer.is_incremental_model() and not previous_run.runs
        and not resequencer.is_partial_run() and resequencer.can_be_queried(feed.relation, [spec | string, feed.hashed | string]) -%}
    {%- if may_stay_empty and not run_query(feed.any_change(spec, feed) ~ ' limit 1').rows -%}
        {%- set query -%}
            with _changes as ({{ resequencer.unread_changes(spec, feed, previous_run) }})
            select hex({{ resequencer.truncates_as_json('truncates') }})
            from ({{ resequencer.known_truncates(spec, feed, previous_run) }})
            where size(truncates) > 0
        {%- endset -%}
        {%- for row in run_query(query).rows -%}
            {%- do return('-- The model has no key, but these truncates: ' ~ row[0] ~ '\n') -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return('') -%}
{%- endmacro %}

{% macro note_truncates() -%}
    {#- A post-hook. It gives no SQL. -#}
    {%- for text in modules.re.findall('-- The model has no key, but these truncates: ([0-9A-F]+)', model.get('compiled_code') or '') -%}
        {%- do resequencer.write_note(this, 'truncates', [text]) -%}
    {%- endfor -%}
    {%- do return('') -%}
{%- endmacro %}

{% macro noted_truncates() -%}
    {%- set text = resequencer.properties_of_table(this).get('resequencer.truncates') -%}
    {%- do return([run_query('select string(unhex(' ~ resequencer.sql_text(text) ~ '))').rows[0][0]] if text else []) -%}
{%- endmacro %}
