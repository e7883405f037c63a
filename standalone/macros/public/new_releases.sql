{% macro new_releases(relation, prefix='') -%}
    {#- The released rows that the calling model has not read yet. -#}
    {%- set releases = resequencer.releases_of(relation, prefix) -%}
    {%- set cursor = resequencer.cursor_of_consumer(releases) -%}
    {%- do resequencer.check_whole_history(releases) if not cursor.run and resequencer.needs_all_releases(cursor.types) -%}
    {{ resequencer.unread_releases(releases, cursor) }}
{%- endmacro %}
