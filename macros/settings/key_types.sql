{% macro key_types() -%}
    {#-
        The key types. To add a type, add an entry. `sequence` has consecutive numbers, `arrival` has no key, and the others are only
        sorted.
          wrong  the failure detail for a key that is not of the type
          field  the ledger orders by a bigint; other types are ranked by their value, stored as a decimal, double or string
          value  SQL for that value, with `{}` for the key's text, or null for an invalid key; without it, key_part_value reads the key
        Infinity is invalid, because as a threshold it would make every later key late. -0 equals 0. Text is ordered by its UTF-8 bytes.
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
        'decimal': {'wrong': 'not a decimal of at most 20 digits before the point and 18 after it', 'field': 'decimal'},
        'numeral': {'wrong': 'not a whole number', 'field': 'string'},
        'string': {'wrong': 'no text', 'field': 'string', 'value': '{}'},
        'time': {'wrong': 'not a time in the form of time_pattern, or in a standard form', 'field': 'decimal'},
        'arrival': {'wrong': 'no arrival time'},
    }) -%}
{%- endmacro %}
