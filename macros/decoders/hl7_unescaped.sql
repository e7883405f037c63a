{% macro hl7_unescaped() -%}
    {#-
        SQL inside `hl7` that decodes the escape sequences of the value `_v`. \F\ \S\ \T\ \R\ \E\ \P\ become separators, and \X…\ becomes
        bytes. Formatting escapes such as \H\ and \.br\ are kept. A value that contains separators is not decoded, because decoded
        separators would look like real ones. The value is split at the escape character `_e` into `_ps`, so every second part `_p` (index
        `_n`) is a sequence. An unterminated sequence is plain text.
    -#}
    {%- set part -%}
        case
            when _n % 2 = 0 then _p
            when _n + 1 = size(_ps) then _e || _p
            {#- The separators are in the same order as in the header. #}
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
