{% macro bad_loads(rule, plan) -%}
    {%- set reasons = ['no_arrival_time', 'missing_sequence_id', 'missing_key', 'invalid_key'] -%}
    {%- do reasons.append('undecodable') if rule.is_last or rule.total -%}
    {%- do reasons.append('before_start') if rule.assumes_start -%}
    {%- do reasons.append('repeated_id') if rule.message_id and rule.unique_ids is none -%}
    {%- set rows, reason = '_valid_rows', "nvl(fault, if(number < 1, 'before_start', null))" if rule.assumes_start else 'fault' -%}
    {%- if resequencer.checks_verdicts(rule, plan.cursor) -%}{%- set rows, reason = '_judged where is_open', 'reason' -%}{%- endif -%}
    {%- set sign = '1' if not plan.exists else 'if(stored is null, 1, ' ~ (-1 if plan.cursor.rereads else 0) ~ ')' -%}
    {%- set cause -%}
        'The commonest reason is ' || commonest.reason || '. ' || case commonest.reason
                {%- for reason in reasons %}
                {%- set text = resequencer.cause_of_failure(reason, none if reason == 'undecodable' else '%s', rule) %}
                when '{{ reason }}'
                    then replace({{ resequencer.sql_text(text | replace('is missing', 'is invalid')) }}, '%s', commonest.example)
                {%- endfor %}
            end
    {%- endset -%}
    _bad_loads as (

        -- The new rows count together{{ ', and load by load' if rule.loaded_at != rule.arrived_at }}.
        {%- if plan.exists and plan.cursor.rereads %} Each stored row accounts for one of its load.{% endif %}
        select {{ resequencer.bad_load_error('bad_count', 'new_count', cause) }} as error
        from (
            select
                sum(row_count) as new_count, sum(nvl2(reason, row_count, 0)) as bad_count,
                max_by(struct(reason, example), nvl2(reason, row_count, 0)) as commonest
            from (
                select counted_load, reason, sum(row_count) as row_count, nvl(left(min(example), 100), '') as example
                from (
                    select
                        load, if({{ reason }} in ({{ resequencer.text_literals(reasons) }}), {{ reason }}, null) as reason,
                        greatest(sum({{ sign }}), 0) as row_count,
                        min(if(fault = 'no_arrival_time', string(given_time), string(given_number))) as example
                    from {{ rows }}
                    group by 1, 2
                )
                lateral view explode(array('all'{{ ', string(load)' if rule.loaded_at != rule.arrived_at }})) counted as counted_load
                group by counted_load, reason
            )
            group by counted_load
        )
        where bad_count > {{ resequencer.handful() }} and 2 * bad_count > new_count

    ),
{%- endmacro %}
