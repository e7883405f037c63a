{% macro upgrade_state_model(relation, asked, stored, sender) -%}
    {#- Release 0.5.0 remembered no versions. dbt ignores new columns by default, so this macro adds them. -#}
    {%- if stored.is_upgrade -%}
        {%- do resequencer._warn_of_lost_rows(relation, asked, stored, sender) -%}
    {%- endif -%}
    {%- if '_remembered' not in stored.types -%}
        {%- set columns = resequencer.memory_columns().items() | map('join', ' ') | join(', ') -%}
        {%- set listed = resequencer.names_in_model() -%}
        {%- if '_oldest' in listed and '_remembered' not in listed -%}
            {%- do exceptions.raise_compiler_error(
                model.name ~ " lists the macro's internal columns in its contract or its SQL. Fix: add these to that list: " ~ columns
            ) -%}
        {%- endif -%}
        {%- do run_query('alter table ' ~ this ~ ' add columns (' ~ columns ~ ')') -%}
        {%- do stored.types.update(resequencer.memory_columns()) -%}
    {%- endif -%}
{%- endmacro %}

{% macro names_in_model() -%}
    {#- The columns of the model's enforced contract, or else the words of its SQL. -#}
    {%- do return(model.columns if (model.contract or {}).get('enforced') else modules.re.findall('\\w+', model.raw_code or '')) -%}
{%- endmacro %}

{% macro _warn_of_lost_rows(relation, asked, stored, sender) -%}
    {%- set effect = 'The next change of such a key stops the run, unless you restore its rows.' if asked.is_history
        else "Such a key's next change wins, even if it is older than the stored row." -%}
    {%- if not resequencer.can_be_queried(relation, [asked | string]) -%}
        {%- do log(model.name ~ ' is being upgraded, and cannot check whether its input has lost rows of a key. ' ~ effect, info=true) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set query -%}
        {{ sender.with_events(asked, stored) if sender }}
        select count(*) from (
            select stored_key
            from (
                select {{ resequencer.struct_of(resequencer.named_columns(asked.key)) }} as stored_key, _row_count, _oldest
                from {{ this }} {{ 'where is_current' if asked.is_history }}
            ) as old_rows
            left join ({{ resequencer.read_changes(relation, asked, stored, sender) }}) as changes on not is_truncate and row_key = stored_key
            group by stored_key
            having count(row_key) < max(_row_count) or not max(old_place <=> _oldest)
        )
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] -%}
    {%- if count -%}
        {%- do exceptions.warn('Warning: the input of ' ~ model.name ~ ' has already lost rows of ' ~ count ~ ' of its keys. ' ~ effect) -%}
    {%- endif -%}
{%- endmacro %}
