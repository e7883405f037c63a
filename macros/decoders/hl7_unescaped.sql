{% macro hl7_unescaped() -%}
    {#-
        `_v`, a value of HL7, without its escape sequences, as SQL within that of `hl7`: \F\ \S\ \T\ \R\ \E\ \P\ are the separators, \X…\
        bytes in hexadecimal; \H\, \.br\ and what else says how to show it stay. So does a value with separators in it: behind an escape
        they would look like those between its parts. Between two escape characters `_e` stands a sequence, so every other part `_p` of
        the value is one (`_n` counts the parts `_ps`); one that does not end is none.
    -#}
    {%- set part -%}
        case
            when _n % 2 = 0 then _p
            when _n + 1 = size(_ps) then _e || _p
            {#- In the order in which the header has them. #}
            when _p rlike '^[FSRETP]\\z' then substr(_s, instr('FSRETP', _p), 1)
            when _p rlike '^X(?:[0-9A-Fa-f]{2})+$'
                then coalesce(try_validate_utf8(string(unhex(substr(_p, 2)))), decode(unhex(substr(_p, 2)), 'ISO-8859-1'))
            else _e || _p || _e
        end
    {%- endset -%}
    {%- set whole -%}
        case
            when _e = '' or not contains(_v, _e) or translate(_v, substr(_s, 2, 2) || substr(_s, 5, 1), '') <> _v then _v
            else {{
                 with_value('_ps', "split(_v, concat('\\\\Q', _e, '\\\\E'))", 'array_join(transform(_ps, (_p, _n) -> ' ~ part ~ "), '')") 
            }}
        end
    {%- endset -%}
    {%- do return(with_value('_e', 'substr(_s, 4, 1)', whole.split() | join(' ')) | replace(', ', ',') | replace(' || ', '||')) -%}
{%- endmacro %}
