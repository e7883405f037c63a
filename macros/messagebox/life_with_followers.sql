{% macro life_with_followers(state, followers) -%}
    {#-
        The life of a convoy after messages that only follow the one before them, as SQL (row `life`). They change nothing of each other,
        so they are added at once: each step of a fold copies all references so far.
    -#}
    {%- set line = 'filter(' ~ state ~ '.spells, p -> p.until_place is null and p.subscription = ' ~ followers
        ~ '[0].subscription and p.correlation = ' ~ followers ~ '[0].correlation)[0]' -%}
    {%- set target = 'transform(filter(' ~ state ~ '.instances, i -> i.instance = ' ~ line
        ~ ".instance), i -> named_struct('instance', i.instance, 'held_in', i.state, 'founder', i.founder))[0]" -%}
    {%- set counted = box_with(
        'instance',
        'i',
        {'reference_count': 'i.reference_count + case when i.instance = k.instance then size(' ~ followers ~ ') else 0 end'}
    ) -%}
    case
        when size({{ followers }}) = 0 then {{ state }}
        else {{ with_value('k', target, box_with('life', state, {
            'instances': 'transform(' ~ state ~ '.instances, i -> ' ~ counted ~ ')',
            'refs': 'concat(' ~ state ~ '.refs, transform(' ~ followers ~ ', follower -> ' ~ new_reference('follower', 'k', 'false') ~ '))',
        })) }}
    end
{%- endmacro %}
