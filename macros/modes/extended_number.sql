{% macro extended_number(counter, reference) -%}
    {#-
        Unwraps a counter, relative to `reference`: up to `backward` behind it, up to `forward` ahead of it, or else on the nearer side.
        Without these limits the nearer side wins, and exactly half the range counts as behind (RFC 1982).
    -#}
    {%- set size %}(rules.wrap_at - rules.wrap_to){% endset -%}
    {%- set ahead %}pmod({{ counter }} - {{ reference }}, {{ size }}){% endset -%}
    case
        when rules.wrap_at is null or {{ reference }} is null then {{ counter }}
        when rules.backward is null
            then {{ reference }} + pmod({{ counter }} - {{ reference }} + {{ size }} div 2, {{ size }}) - {{ size }} div 2
        when {{ size }} - {{ ahead }} <= rules.backward
            then {{ reference }} + {{ ahead }} - {{ size }}
        when
            {{ ahead }} <= rules.forward
            or 2 * {{ ahead }} < {{ size }}
            then {{ reference }} + {{ ahead }}
        else {{ reference }} + {{ ahead }} - {{ size }}
    end
{%- endmacro %}
