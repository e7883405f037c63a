{% macro new_releases(relation, prefix='') -%}
    {#- The released rows that the calling model has not read yet. -#}
    {%- set releases = resequencer.releases_of(relation, prefix) -%}
    {{ resequencer.unread_releases(releases, resequencer.cursor_of_consumer(releases)) }}
{%- endmacro %}
