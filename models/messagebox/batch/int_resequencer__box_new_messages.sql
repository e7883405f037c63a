{{ config(materialized='ephemeral', meta={'store_rows': 'always'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#- The messages that this run may route: new ones, and those that waited for the clock. -#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('int_resequencer__box_batch') }}
with publications as (

    select * from {{ ref('int_resequencer__box_messages') }}

),

final as (

    select * except (intake_cursor, message_uid)
    from publications
    {% if run.arrivals_from is not none -%}
    where
        intake_cursor > {{ cursor_literal(run.arrivals_from) }}
        {%- for intake in run.waiting %}
        or intake_cursor = {{ cursor_literal(intake) }}
        {%- endfor %}
    {%- endif %}

)

select * from final
