{% macro hl7(address, message='_raw') -%}
    {#-
        SQL for the string at an address of an HL7 v2 message: MSH-13, PID-3.1, PID-3(2).4.1, OBX(2)-5. Null if the address is empty or the
        text is not HL7. Each message declares its separators in MSH-1 and MSH-2.
        The SQL uses short names and no spaces, because a decoder repeats it a dozen times and Derby limits a view to 32,700 characters.
        `_gs` is the segments, `_g` one segment, `_h` the header, `_s` its separators (MSH-1, then MSH-2) and `_v` the value. `message` is
        evaluated outside all of them.
    -#}
    {%- set place = resequencer._parse_hl7_address(address) -%}
    {%- set is_header = place.segment in ['MSH', 'FHS', 'BHS'] -%}
    {%- set signs = {
        'field': 'left(_s, 1)', 'component': 'substr(_s, 2, 1)', 'repetition': 'substr(_s, 3, 1)', 'subcomponent': 'substr(_s, 5, 1)'
    } -%}

    {#- In a batch that was not split, each header has its own separators. -#}
    {%- set headers = resequencer.sql_text('^' ~ (place.segment if is_header else '(?:MSH|FHS|BHS)') ~ '[^A-Za-z0-9\\s]') -%}
    {%- set header = 'get(filter(_gs, _g -> _g rlike ' ~ headers ~ '), ' ~ (place.number - 1 if is_header else 0) ~ ')' -%}
    {%- set others = 'filter(_gs, _g -> startswith(_g, ' ~ resequencer.sql_text(place.segment) ~ ' || ' ~ signs.field ~ '))' -%}
    {%- set segment = '_h' if is_header else 'get(' ~ others ~ ', ' ~ (place.number - 1) ~ ')' -%}

    {#- The first field of a header is the field separator itself. The second field holds the other separators. -#}
    {%- set value = namespace(sql=signs.field if place.field == 1 else 'substr(_s, 2)') -%}
    {%- if not is_header or place.field > 2 -%}
        {%- set value.sql = 'split_part(' ~ segment ~ ', ' ~ signs.field ~ ', ' ~ (place.field if is_header else place.field + 1) ~ ')' -%}
        {%- for name in ['repetition', 'component', 'subcomponent'] if place[name] is not none -%}
            {%- set value.sql = 'split_part(' ~ value.sql ~ ', ' ~ signs[name] ~ ', ' ~ place[name] ~ ')' -%}
        {%- endfor -%}
        {%- set value.sql = resequencer.with_value('_v', value.sql, resequencer._hl7_unescaped()) -%}
    {%- endif -%}

    {%- set steps = {
        '_s': 'substr(_h, 4, 1) || split_part(_h, substr(_h, 4, 1), 2)', '_h': header, '_gs': resequencer._hl7_segments('{message}'),
    } -%}
    {%- set made = namespace(sql='nullif(' ~ value.sql ~ ", '')") -%}
    {%- for name in steps -%}{%- set made.sql = resequencer.with_value(name, steps[name], made.sql) -%}{%- endfor -%}
    {%- do return(made.sql | replace(', ', ',') | replace(' -> ', '->') | replace(' || ', '||') | replace('{message}', message)) -%}
{%- endmacro %}

{% macro hl7_messages(text) -%}
    {#-
        SQL that splits a text into an array of its HL7 v2 messages, in order. The text can be a batch file (with FHS, BHS, BTS, FTS),
        several MLLP frames, or one message. Each message begins with MSH, and the envelope is removed. Any other text becomes its own
        element, so that it fails instead of getting lost.
    -#}
    {#- A segment starts at the start of the text, after the end of another segment, or at the start of a frame. -#}
    {%- set begin = '(?<![^\\r\\n\\x0b\\x1c])' -%}
    {%- set around = begin ~ '(?:FHS|BHS|BTS|FTS)(?![A-Za-z0-9])[^\\r\\n\\x1c]*+' -%}
    {%- set between = '\\x1c|' ~ begin ~ '(?=MSH[^A-Za-z0-9\\s])' -%}
    {%- set without_envelope = 'regexp_replace(' ~ text ~ ', ' ~ resequencer.sql_text(around) ~ ", '')" -%}
    {%- set pieces = 'split(' ~ without_envelope ~ ', ' ~ resequencer.sql_text(between) ~ ')' -%}
    {%- set ends = resequencer.sql_text('\\A[\\s\\x0b\\ufeff]++|[\\s\\x0b]++\\z') -%}
    {%- do return(
        'filter(transform(' ~ pieces ~ ', _hl7_piece -> regexp_replace(_hl7_piece, ' ~ ends ~ ", '')), _hl7_piece -> _hl7_piece <> '')"
    ) -%}
{%- endmacro %}

{% macro _parse_hl7_address(address) -%}
    {#- The parts of an HL7 v2 address: {segment, number, field, repetition, component, subcomponent}. An omitted part is none. -#}
    {%- set number = '([1-9][0-9]{0,4})' -%}
    {%- set pattern = '([A-Z][A-Z0-9]{2})(?:[(]' ~ number ~ '[)])?-' ~ number ~ '(?:[(]' ~ number ~ '[)])?(?:[.]' ~ number ~ ')?(?:[.]'
        ~ number ~ ')?' -%}
    {%- set found = modules.re.fullmatch(pattern, address | string) -%}
    {%- set setting = 'hl7(' ~ address | tojson ~ ')' -%}
    {%- if not found -%}
        {%- do resequencer._refuse_address(
            setting,
            'is not an HL7 address',
            "name a segment and a field, such as hl7('MSH-13'). You can add a component (PID-3.1), a subcomponent (PID-3.4.1), a repetition"
            ' (PID-3(2).1) or a segment number (OBX(2)-5). All numbers start at 1'
        ) -%}
    {%- endif -%}
    {%- set parts = found.groups() -%}
    {%- set numbers = [] -%}
    {%- for part in parts[1:] -%}{%- do numbers.append(none if part is none else part | int) -%}{%- endfor -%}
    {%- set repetition = 1 if numbers[2] is none and numbers[3] is not none else numbers[2] -%}
    {%- if parts[0] in ['MSH', 'FHS', 'BHS'] and numbers[1] <= 2 and repetition is not none -%}
        {%- do resequencer._refuse_address(
            setting,
            'names a part of a field that holds the separators',
            'use ' ~ parts[0] ~ '-1 for the field separator, or ' ~ parts[0] ~ '-2 for the other separators'
        ) -%}
    {%- endif -%}
    {%- do return({
        'segment': parts[0],
        'number': numbers[0] or 1,
        'field': numbers[1],
        'repetition': repetition,
        'component': numbers[3],
        'subcomponent': numbers[4],
    }) -%}
{%- endmacro %}

{% macro _hl7_segments(message) -%}
    {#-
        SQL that splits an HL7 message into an array of segments. The standard ends them with a carriage return; files often use a line feed
        or both. MLLP framing (a vertical tab and a file separator) is removed. If the first segment ends with only a carriage return, a
        line feed counts as text, except at the end or before something that looks like a segment.
    -#}
    {%- set text = 'regexp_replace(' ~ message ~ ', ' ~ resequencer.sql_text('\\A[\\s\\x0b\\ufeff]++') ~ ", '')" -%}
    {%- set line_feed = 'if(_m rlike ' ~ resequencer.sql_text('^[^\\r\\n]*+\\r(?!\\n)') ~ ', '
        ~ resequencer.sql_text('{1,9}(?=[\\r\\x1c]|\\z|[A-Z][A-Z\\d]{2}\\|)') ~ ", '')" -%}
    {%- set segment_end = resequencer.sql_text('\\r\\n?|\\x1c|\\n') ~ ' || ' ~ line_feed -%}
    {%- do return(resequencer.with_value('_m', text, 'split(_m, ' ~ segment_end ~ ')')) -%}
{%- endmacro %}

{% macro _hl7_unescaped() -%}
    {#-
        SQL inside `hl7` that decodes the escape sequences of the value `_v`. \F\ \S\ \T\ \R\ \E\ \P\ become separators, and \X…\ becomes
        bytes. Formatting escapes such as \H\ and \.br\ are kept. A value that contains separators is not decoded, because decoded
        separators would look like real ones. The value is split at the escape character `_e` into `_ps`, so every second part `_p` (index
        `_n`) is a sequence. An unterminated sequence is plain text.
    -#}
    {#- A pattern sees U+FFFD for a byte that is not UTF-8. HAPI writes two bytes for a character, of which the first is zero. -#}
    {%- set bytes_as_text = "if(string(_b) rlike '\\ufffd', decode(_b, 'ISO-8859-1'), string(_b))" -%}
    {%- set part -%}
        case
            when _n % 2 = 0 then _p
            when _n + 1 = size(_ps) then _e || _p
            {#- The separators are in the same order as in the header. #}
            when _p rlike '^[FSRETP]\\z' then substr(_s, instr('FSRETP', _p), 1)
            when _p rlike '^X(?:[0-9A-Fa-f]{2})+$'
                then replace({{ resequencer.with_value('_b', 'unhex(substr(_p, 2))', bytes_as_text) }}, chr(0))
            else _e || _p || _e
        end
    {%- endset -%}
    {%- set whole -%}
        case
            when _e = '' or not contains(_v, _e) or translate(_v, substr(_s, 2, 2) || substr(_s, 5, 1), '') <> _v then _v
            else {{ resequencer.with_value(
                '_ps', "split(_v, concat('\\\\Q', _e, '\\\\E'))", 'array_join(transform(_ps, (_p, _n) -> ' ~ part ~ "), '')"
            ) }}
        end
    {%- endset -%}
    {%- set sql = resequencer.with_value('_e', 'substr(_s, 4, 1)', whole.split() | join(' ')) -%}
    {%- do return(sql | replace(', ', ',') | replace(' || ', '||')) -%}
{%- endmacro %}

{% macro _refuse_address(call, problem, remedy) -%}
    {%- do exceptions.raise_compiler_error(call ~ ' ' ~ problem ~ '. Fix: ' ~ remedy ~ '.') -%}
{%- endmacro %}
