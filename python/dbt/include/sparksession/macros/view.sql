{#- dbt-spark's view materialization. With `meta: {leave_unchanged: true}`, the package's macro skips a view that is up to date. -#}
{%- materialization view, adapter='sparksession' -%}
  {%- if config.get('meta', {}).get('leave_unchanged') and 'resequencer' in context -%}
    {{ return(context['resequencer']['create_changed_view'](sql)) }}
  {%- endif -%}
  {#- A Hive metastore allows 256 characters, and would try a longer description ten times. -#}
  {%- for column in model.columns.values() -%}
    {%- do column.update(description=column.description | truncate(256, true, '…', 0)) -%}
  {%- endfor -%}
  {{ return(create_or_replace_view()) }}
{%- endmaterialization -%}
