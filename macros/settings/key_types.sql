{% macro key_types() -%}
    {#-
        What a key can be; a new type is one more entry. Of `sequence` numbers have no gaps; of all others only the order is known;
        `arrival` has none at all.
          wrong   the words for a key that is not of the type
          field   the ledger orders by a bigint. A type that has none is ranked by its value, which it keeps as a decimal, a double or a
                  string
          value   SQL of that value, `{}` being the key's text; null where it is none. Where a macro reads it instead: key_part_value

        An infinity is no key: as a threshold it would make every later one late. -0 is 0. Text is ordered by its bytes in UTF-8.
    -#}
    {%- do return({
        'sequence': {'wrong': 'not a whole number of 64 bits'},
        'long': {'wrong': 'not a whole number of 64 bits'},
        'integer': {'wrong': 'not a whole number of 32 bits'},
        'double': {
            'wrong': 'not a finite number of 64 bits',
            'field': 'double',
            'value': "case when {} rlike '^\\\\s*[+-]?([0-9]+([.][0-9]*)?|[.][0-9]+)([eE][+-]?[0-9]+)?\\\\s*$'"
                ~ " and abs(try_cast({} as double)) < double('infinity') then try_cast({} as double) + 0.0D end",
        },
        'decimal': {'wrong': 'not a decimal of at most 20 digits before the point and 18 behind it', 'field': 'decimal'},
        'numeral': {'wrong': 'no whole number', 'field': 'string'},
        'string': {'wrong': 'no text', 'field': 'string', 'value': '{}'},
        'time': {'wrong': 'no time as time_pattern has it, or in a form that is read without one', 'field': 'decimal'},
        'arrival': {'wrong': 'no arrival time'},
    }) -%}
{%- endmacro %}
