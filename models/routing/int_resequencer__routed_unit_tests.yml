unit_tests:
  - name: int_resequencer__routed__finds_ruleset_group_and_key
    model: int_resequencer__routed
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The first matching ruleset wins. A ruleset matches if all patterns of any one group match. A missing property or body never
      matches. Templates over properties and columns give the sequence and the key. Keys must be 64-bit integers that fit the step,
      and a wrapping counter must stay below wrap_at. The checks run in this order: undecodable, no_arrival_time, nohit, sequence,
      key.
    overrides:
      vars:
        resequencer__forwarding: null
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: urgent, match: {body: [[urgent, '!$'], ['^asap']]}}
          - name: orders
            match: {properties: [{type: '^order$', region: eu}, {order: .}], not_properties: [{test: 'yes'}]}
            group_by: '##region##/##customer##'
            key: '##position##'
          - name: invoices
            match: {properties: [{type: invoice}], not_body: [[draft]]}
            key: '10##sequence_number##'
            start: 1010
            step: 10
          - {name: one_line, match: {properties: [{message_type: '^T1$'}]}, group_by: ''}
          - {name: wraps, match: {properties: [{message_type: '^T2$'}]}, group_by: '', start: 65534, wrap_at: 65536}
    given:
      - input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select
              cast(1 as bigint) as intake_cursor, cast(1 as bigint) as intake, cast(1 as bigint) as place, message_id, sequence_id,
              sequence_number, str_to_map(properties, ',', '=') as properties, body, message_type,
              undecodable, timestamp_seconds(at) as arrived_at, cast(null as string) as arrived_at_text,
              cast(null as bigint) as sequence_total, false as is_last, cast(null as string) as raw_record
          from values
              ('both_patterns', 's', '1', '', 'so urgent!', 't', null, 1),
              ('one_pattern_of_two', 's', '1', '', 'so urgent', 't', null, 1),
              ('another_group', 's', '1', '', 'asap', 't', null, 1),
              ('no_body', 's', '1', '', null, 't', null, 1),
              ('both_properties', 's', '1', 'type=order,region=eu,customer=c7,position=41', 'b', 't', null, 1),
              ('first_match_wins', 's', '1', 'type=order,region=eu,customer=c7,position=41', 'asap', 't', null, 1),
              ('found_within', 's', '1', 'type=reorder,region=eu,customer=c7', 'b', 't', null, 1),
              ('property_missing', 's', '1', 'type=order,customer=c7', 'b', 't', null, 1),
              ('excluded', 's', '1', 'type=order,region=eu,customer=c7,position=41,test=yes', 'b', 't', null, 1),
              ('group_missing', 's', '1', 'type=order,region=eu,position=41', 'b', 't', null, 1),
              ('group_before_key', 's', '1', 'type=order,region=eu', 'b', 't', null, 1),
              ('key_missing', 's', '1', 'type=order,region=eu,customer=c7', 'b', 't', null, 1),
              ('on_the_grid', 's', '30', 'type=invoice', 'b', 't', null, 1),
              ('off_the_grid', 's', '35', 'type=invoice', 'b', 't', null, 1),
              ('below_the_start', 's', '00', 'type=invoice', 'b', 't', null, 1),
              ('draft', 's', '30', 'type=invoice', 'a draft of it', 't', null, 1),
              ('not_body_without_body', 's', '30', 'type=invoice', null, 't', null, 1),
              ('number_whole', null, '12', '', 'b', 'T1', null, 1),
              ('number_blanks', null, ' 12 ', '', 'b', 'T1', null, 1),
              ('number_plus', null, '+12', '', 'b', 'T1', null, 1),
              ('number_leading_zeros', null, '0012', '', 'b', 'T1', null, 1),
              ('number_of_a_double', null, '12.00', '', 'b', 'T1', null, 1),
              ('number_largest', null, '9223372036854775807', '', 'b', 'T1', null, 1),
              ('number_largest_of_a_double', null, '9223372036854775807.0', '', 'b', 'T1', null, 1),
              ('number_least', null, '-9223372036854775808', '', 'b', 'T1', null, 1),
              ('number_fraction', null, '12.5', '', 'b', 'T1', null, 1),
              ('number_too_large', null, '9223372036854775808', '', 'b', 'T1', null, 1),
              ('number_too_large_double', null, '9223372036854775808.0', '', 'b', 'T1', null, 1),
              ('number_too_small', null, '-9223372036854775809', '', 'b', 'T1', null, 1),
              ('number_exponent', null, '1e3', '', 'b', 'T1', null, 1),
              ('number_word', null, 'twelve', '', 'b', 'T1', null, 1),
              ('number_blank', null, ' ', '', 'b', 'T1', null, 1),
              ('number_missing', null, null, '', 'b', 'T1', null, 1),
              ('number_empty', null, '', '', 'b', 'T1', null, 1),
              ('counter_highest', null, '65535', '', 'b', 'T2', null, 1),
              ('counter_lowest', null, '0', '', 'b', 'T2', null, 1),
              ('counter_too_high', null, '65536', '', 'b', 'T2', null, 1),
              ('counter_too_low', null, '-1', '', 'b', 'T2', null, 1),
              ('undecodable_first', null, '1', '', 'b', 't', 'broken', null),
              ('no_time_before_nohit', 's', '1', '', 'b', 't', null, null),
              ('no_time_before_group', 's', '1', '', 'b', 'T1', null, null),
              ('nohit_before_group', null, null, '', 'b', 't', null, 1),
              ('no_sequence_id', null, '1', '', 'asap', 't', null, 1),
              ('empty_sequence_id', '', '1', '', 'asap', 't', null, 1)
              as messages (message_id, sequence_id, sequence_number, properties, body, message_type, undecodable, at)
    expect:
      format: dict
      rows:
        - {message_id: both_patterns, ruleset: urgent, group_key: 's', sort_key: '1', sequence_number: 1, rejection_outlet: null, rejection_reason: null}
        - {message_id: one_pattern_of_two, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: another_group, ruleset: urgent, group_key: 's', sort_key: '1', sequence_number: 1, rejection_outlet: null, rejection_reason: null}
        - {message_id: no_body, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: both_properties, ruleset: orders, group_key: 'eu/c7', sort_key: '41', sequence_number: 41, rejection_outlet: null, rejection_reason: null}
        - {message_id: first_match_wins, ruleset: urgent, group_key: 's', sort_key: '1', sequence_number: 1, rejection_outlet: null, rejection_reason: null}
        - {message_id: found_within, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: property_missing, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: excluded, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: group_missing, ruleset: orders, group_key: null, sort_key: '41', sequence_number: null, rejection_outlet: failure, rejection_reason: missing_sequence_id}
        - {message_id: group_before_key, ruleset: orders, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: missing_sequence_id}
        - {message_id: key_missing, ruleset: orders, group_key: 'eu/c7', sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: missing_key}
        - {message_id: on_the_grid, ruleset: invoices, group_key: 's', sort_key: '1030', sequence_number: 1030, rejection_outlet: null, rejection_reason: null}
        - {message_id: off_the_grid, ruleset: invoices, group_key: 's', sort_key: '1035', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: below_the_start, ruleset: invoices, group_key: 's', sort_key: '1000', sequence_number: 1000, rejection_outlet: null, rejection_reason: null}
        - {message_id: draft, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: not_body_without_body, ruleset: invoices, group_key: 's', sort_key: '1030', sequence_number: 1030, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_whole, ruleset: one_line, group_key: '', sort_key: '12', sequence_number: 12, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_blanks, ruleset: one_line, group_key: '', sort_key: ' 12 ', sequence_number: 12, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_plus, ruleset: one_line, group_key: '', sort_key: '+12', sequence_number: 12, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_leading_zeros, ruleset: one_line, group_key: '', sort_key: '0012', sequence_number: 12, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_of_a_double, ruleset: one_line, group_key: '', sort_key: '12.00', sequence_number: 12, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_largest, ruleset: one_line, group_key: '', sort_key: '9223372036854775807', sequence_number: 9223372036854775807, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_largest_of_a_double, ruleset: one_line, group_key: '', sort_key: '9223372036854775807.0', sequence_number: 9223372036854775807, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_least, ruleset: one_line, group_key: '', sort_key: '-9223372036854775808', sequence_number: -9223372036854775808, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_fraction, ruleset: one_line, group_key: '', sort_key: '12.5', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_too_large, ruleset: one_line, group_key: '', sort_key: '9223372036854775808', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_too_large_double, ruleset: one_line, group_key: '', sort_key: '9223372036854775808.0', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_too_small, ruleset: one_line, group_key: '', sort_key: '-9223372036854775809', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_exponent, ruleset: one_line, group_key: '', sort_key: '1e3', sequence_number: 1000, rejection_outlet: null, rejection_reason: null}
        - {message_id: number_word, ruleset: one_line, group_key: '', sort_key: 'twelve', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_blank, ruleset: one_line, group_key: '', sort_key: ' ', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: number_missing, ruleset: one_line, group_key: '', sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: missing_key}
        - {message_id: number_empty, ruleset: one_line, group_key: '', sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: missing_key}
        - {message_id: counter_highest, ruleset: wraps, group_key: '', sort_key: '65535', sequence_number: 65535, rejection_outlet: null, rejection_reason: null}
        - {message_id: counter_lowest, ruleset: wraps, group_key: '', sort_key: '0', sequence_number: 0, rejection_outlet: null, rejection_reason: null}
        - {message_id: counter_too_high, ruleset: wraps, group_key: '', sort_key: '65536', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: counter_too_low, ruleset: wraps, group_key: '', sort_key: '-1', sequence_number: null, rejection_outlet: failure, rejection_reason: invalid_key}
        - {message_id: undecodable_first, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: undecodable}
        - {message_id: no_time_before_nohit, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: failure, rejection_reason: no_arrival_time}
        - {message_id: no_time_before_group, ruleset: null, group_key: null, sort_key: '1', sequence_number: null, rejection_outlet: failure, rejection_reason: no_arrival_time}
        - {message_id: nohit_before_group, ruleset: null, group_key: null, sort_key: null, sequence_number: null, rejection_outlet: nohit, rejection_reason: null}
        - {message_id: no_sequence_id, ruleset: urgent, group_key: null, sort_key: '1', sequence_number: null, rejection_outlet: failure, rejection_reason: missing_sequence_id}
        - {message_id: empty_sequence_id, ruleset: urgent, group_key: '', sort_key: '1', sequence_number: null, rejection_outlet: failure, rejection_reason: missing_sequence_id}

  - name: int_resequencer__routed__knows_every_key_type
    model: int_resequencer__routed
    config: *only_here
    description: >
      Valid and invalid keys of each type: 32-bit numbers, finite doubles, decimals that need no rounding, any text, and times with
      or without a pattern (UTC if they have no zone). Substitutions replace the first match or all matches, and can use groups. A
      message without a key can go straight to an outlet.
    overrides:
      vars:
        resequencer__forwarding: null
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: integer, match: {properties: [{type: '^integer$'}]}, key_type: integer}
          - {name: double, match: {properties: [{type: '^double$'}]}, key_type: double}
          - {name: decimal, match: {properties: [{type: '^decimal$'}]}, key_type: decimal}
          - {name: string, match: {properties: [{type: '^string$'}]}, key_type: string}
          - {name: time, match: {properties: [{type: '^time$'}]}, key_type: time}
          - {name: pattern, match: {properties: [{type: '^pattern$'}]}, key_type: time, time_pattern: 'dd.MM.yyyy HH:mm'}
          - {name: zoned, match: {properties: [{type: '^zoned$'}]}, key_type: time, time_pattern: 'yyyyMMddHHmmssxx'}
          - {name: first, match: {properties: [{type: '^first$'}]}, key_substitution: 's/^k0*//'}
          - {name: every, match: {properties: [{type: '^every$'}]}, key_substitution: 's|-||g'}
          - {name: groups, match: {properties: [{type: '^groups$'}]}, key_substitution: 's/b(\d+)-(\d)/$2\1/i'}
          - {name: straight, match: {properties: [{type: '^straight$'}]}, outlink: bypass}
          - {name: unmatched, match: {properties: [{type: '^unmatched$'}]}, outlink: nohit}
    given:
      - input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select
              cast(1 as bigint) as intake_cursor, cast(1 as bigint) as intake, cast(1 as bigint) as place, message_id, 's' as sequence_id,
              sequence_number, str_to_map(properties, ',', '=') as properties, 'b' as body, 't' as message_type,
              cast(null as string) as undecodable, timestamp_seconds(1) as arrived_at, cast(null as string) as arrived_at_text,
              cast(null as bigint) as sequence_total, false as is_last, cast(null as string) as raw_record
          from values
              ('integer_0', '2147483647', 'type=integer'),
              ('integer_1', '-2147483648', 'type=integer'),
              ('integer_2', '007', 'type=integer'),
              ('integer_3', ' 7.0 ', 'type=integer'),
              ('integer_4', '2147483648', 'type=integer'),
              ('integer_5', '-2147483649', 'type=integer'),
              ('integer_6', '1.5', 'type=integer'),
              ('integer_7', '', 'type=integer'),
              ('double_8', '1.5', 'type=double'),
              ('double_9', '-0.0', 'type=double'),
              ('double_10', '.5', 'type=double'),
              ('double_11', '5.', 'type=double'),
              ('double_12', ' 1e3 ', 'type=double'),
              ('double_13', '-1.7976931348623157E308', 'type=double'),
              ('double_14', '4.9e-324', 'type=double'),
              ('double_15', 'NaN', 'type=double'),
              ('double_16', 'Infinity', 'type=double'),
              ('double_17', '-inf', 'type=double'),
              ('double_18', '1e309', 'type=double'),
              ('double_19', '1d', 'type=double'),
              ('double_20', '0x1p3', 'type=double'),
              ('double_21', '1,5', 'type=double'),
              ('double_22', 'e5', 'type=double'),
              ('double_23', '.', 'type=double'),
              ('double_24', ' ', 'type=double'),
              ('decimal_25', '1', 'type=decimal'),
              ('decimal_26', '99999999999999999999.999999999999999999', 'type=decimal'),
              ('decimal_27', '-.000000000000000001000', 'type=decimal'),
              ('decimal_28', '1e2', 'type=decimal'),
              ('decimal_29', ' +1.50 ', 'type=decimal'),
              ('decimal_30', '100000000000000000000', 'type=decimal'),
              ('decimal_31', '1.0000000000000000001', 'type=decimal'),
              ('decimal_32', '1e-1', 'type=decimal'),
              ('decimal_32a', '1.23456789012e-7', 'type=decimal'),
              ('decimal_32b', '1.234567890123e-7', 'type=decimal'),
              ('decimal_33', '1e999999999', 'type=decimal'),
              ('decimal_34', 'NaN', 'type=decimal'),
              ('decimal_35', '1e20', 'type=decimal'),
              ('decimal_36', 'a', 'type=decimal'),
              ('string_37', 'a', 'type=string'),
              ('string_38', ' ', 'type=string'),
              ('string_39', 'é', 'type=string'),
              ('string_40', 'NaN', 'type=string'),
              ('string_41', '', 'type=string'),
              ('string_42', null, 'type=string'),
              ('time_43', '2026-01-31T12:00:00Z', 'type=time'),
              ('time_44', '2026-01-31 12:00:00.000001', 'type=time'),
              ('time_45', '2026-01-31T13:00:00+01:00', 'type=time'),
              ('time_46', '2026-01-31', 'type=time'),
              ('time_47', '2026-02-30T00:00:00Z', 'type=time'),
              ('time_48', 'yesterday', 'type=time'),
              ('time_49', '1769860800', 'type=time'),
              ('pattern_50', '31.01.2026 12:00', 'type=pattern'),
              ('pattern_51', '31.01.2026 12:00 ', 'type=pattern'),
              ('pattern_52', '31.02.2026 12:00', 'type=pattern'),
              ('pattern_53', '31.01.2026', 'type=pattern'),
              ('pattern_54', '2026-01-31T12:00:00Z', 'type=pattern'),
              ('zoned_55', '20260131120000+0000', 'type=zoned'),
              ('zoned_56', '20260131130000+0100', 'type=zoned'),
              ('zoned_57', '20260131120000', 'type=zoned'),
              ('first_58', 'k007', 'type=first'),
              ('first_59', 'kk8', 'type=first'),
              ('first_60', 'k00', 'type=first'),
              ('first_61', '7', 'type=first'),
              ('every_62', '1-2-3', 'type=every'),
              ('groups_63', 'b12-7', 'type=groups'),
              ('groups_64', 'B3-4x5-6', 'type=groups'),
              ('straight_65', '1', 'type=straight'),
              ('straight_66', null, 'type=straight'),
              ('unmatched_67', 'x', 'type=unmatched')
              as messages (message_id, sequence_number, properties)
    expect:
      format: dict
      rows:
        - {message_id: 'integer_0', ruleset: 'integer', sort_key: '2147483647', sequence_number: 2147483647, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'integer_1', ruleset: 'integer', sort_key: '-2147483648', sequence_number: -2147483648, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'integer_2', ruleset: 'integer', sort_key: '007', sequence_number: 7, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'integer_3', ruleset: 'integer', sort_key: ' 7.0 ', sequence_number: 7, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'integer_4', ruleset: 'integer', sort_key: '2147483648', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'integer_5', ruleset: 'integer', sort_key: '-2147483649', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'integer_6', ruleset: 'integer', sort_key: '1.5', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'integer_7', ruleset: 'integer', sort_key: null, sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'missing_key'}
        - {message_id: 'double_8', ruleset: 'double', sort_key: '1.5', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_9', ruleset: 'double', sort_key: '-0.0', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_10', ruleset: 'double', sort_key: '.5', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_11', ruleset: 'double', sort_key: '5.', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_12', ruleset: 'double', sort_key: ' 1e3 ', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_13', ruleset: 'double', sort_key: '-1.7976931348623157E308', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_14', ruleset: 'double', sort_key: '4.9e-324', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'double_15', ruleset: 'double', sort_key: 'NaN', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_16', ruleset: 'double', sort_key: 'Infinity', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_17', ruleset: 'double', sort_key: '-inf', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_18', ruleset: 'double', sort_key: '1e309', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_19', ruleset: 'double', sort_key: '1d', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_20', ruleset: 'double', sort_key: '0x1p3', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_21', ruleset: 'double', sort_key: '1,5', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_22', ruleset: 'double', sort_key: 'e5', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_23', ruleset: 'double', sort_key: '.', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'double_24', ruleset: 'double', sort_key: ' ', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_25', ruleset: 'decimal', sort_key: '1', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_26', ruleset: 'decimal', sort_key: '99999999999999999999.999999999999999999', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_27', ruleset: 'decimal', sort_key: '-.000000000000000001000', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_28', ruleset: 'decimal', sort_key: '1e2', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_29', ruleset: 'decimal', sort_key: ' +1.50 ', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_30', ruleset: 'decimal', sort_key: '100000000000000000000', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_31', ruleset: 'decimal', sort_key: '1.0000000000000000001', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_32', ruleset: 'decimal', sort_key: '1e-1', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_32a', ruleset: 'decimal', sort_key: '1.23456789012e-7', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'decimal_32b', ruleset: 'decimal', sort_key: '1.234567890123e-7', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_33', ruleset: 'decimal', sort_key: '1e999999999', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_34', ruleset: 'decimal', sort_key: 'NaN', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_35', ruleset: 'decimal', sort_key: '1e20', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'decimal_36', ruleset: 'decimal', sort_key: 'a', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'string_37', ruleset: 'string', sort_key: 'a', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'string_38', ruleset: 'string', sort_key: ' ', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'string_39', ruleset: 'string', sort_key: 'é', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'string_40', ruleset: 'string', sort_key: 'NaN', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'string_41', ruleset: 'string', sort_key: null, sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'missing_key'}
        - {message_id: 'string_42', ruleset: 'string', sort_key: null, sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'missing_key'}
        - {message_id: 'time_43', ruleset: 'time', sort_key: '2026-01-31T12:00:00Z', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'time_44', ruleset: 'time', sort_key: '2026-01-31 12:00:00.000001', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'time_45', ruleset: 'time', sort_key: '2026-01-31T13:00:00+01:00', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'time_46', ruleset: 'time', sort_key: '2026-01-31', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'time_47', ruleset: 'time', sort_key: '2026-02-30T00:00:00Z', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'time_48', ruleset: 'time', sort_key: 'yesterday', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'time_49', ruleset: 'time', sort_key: '1769860800', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'pattern_50', ruleset: 'pattern', sort_key: '31.01.2026 12:00', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'pattern_51', ruleset: 'pattern', sort_key: '31.01.2026 12:00 ', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'pattern_52', ruleset: 'pattern', sort_key: '31.02.2026 12:00', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'pattern_53', ruleset: 'pattern', sort_key: '31.01.2026', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'pattern_54', ruleset: 'pattern', sort_key: '2026-01-31T12:00:00Z', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'zoned_55', ruleset: 'zoned', sort_key: '20260131120000+0000', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'zoned_56', ruleset: 'zoned', sort_key: '20260131130000+0100', sequence_number: null, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'zoned_57', ruleset: 'zoned', sort_key: '20260131120000', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'first_58', ruleset: 'first', sort_key: '7', sequence_number: 7, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'first_59', ruleset: 'first', sort_key: 'k8', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'first_60', ruleset: 'first', sort_key: null, sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'missing_key'}
        - {message_id: 'first_61', ruleset: 'first', sort_key: '7', sequence_number: 7, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'every_62', ruleset: 'every', sort_key: '123', sequence_number: 123, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'groups_63', ruleset: 'groups', sort_key: '712', sequence_number: 712, rejection_outlet: null, rejection_reason: null}
        - {message_id: 'groups_64', ruleset: 'groups', sort_key: '43x5-6', sequence_number: null, rejection_outlet: 'failure', rejection_reason: 'invalid_key'}
        - {message_id: 'straight_65', ruleset: 'straight', sort_key: null, sequence_number: null, rejection_outlet: 'bypass', rejection_reason: 'preferred_outlink'}
        - {message_id: 'straight_66', ruleset: 'straight', sort_key: null, sequence_number: null, rejection_outlet: 'bypass', rejection_reason: 'preferred_outlink'}
        - {message_id: 'unmatched_67', ruleset: 'unmatched', sort_key: null, sequence_number: null, rejection_outlet: 'nohit', rejection_reason: null}

  - name: int_resequencer__routed__names_all_that_a_record_lacks
    model: int_resequencer__routed
    config: *only_here
    description: >
      An unrelated record has no time, sequence or number, and none of the fields that resequencer__columns maps. Its detail names
      them all. The detail of a record that lacks one field names that field.
    overrides:
      vars:
        resequencer__ruleset_defaults: null
        resequencer__rulesets: null
        resequencer__forwarding: null
        resequencer__policies: []
        resequencer__columns: {message_type: kind}
    given:
      - input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select
              cast(1 as bigint) as intake_cursor, cast(1 as bigint) as intake, cast(1 as bigint) as place, message_id, sequence_id,
              sequence_number, cast(null as map<string, string>) as properties, cast(null as string) as body, message_type,
              cast(null as string) as undecodable, timestamp_seconds(at) as arrived_at, at_text as arrived_at_text,
              cast(null as bigint) as sequence_total, false as is_last, cast(null as string) as raw_record
          from values
              ('of_another_kind', null, null, null, null, null),
              ('no_time', 's', '1', 't', null, null),
              ('wrong_time', 's', '1', 't', null, 'soon'),
              ('no_sequence_nor_number', null, null, 't', 1, '1'),
              ('no_sequence', null, '1', 't', 1, '1'),
              ('no_number', 's', null, 't', 1, '1')
              as messages (message_id, sequence_id, sequence_number, message_type, at, at_text)
    expect:
      format: csv
      rows: |
        message_id,rejection_reason,rejection_detail
        of_another_kind,no_arrival_time,"no timestamp: null; missing as well: sequence_id, sequence_number, message_type"
        no_time,no_arrival_time,no timestamp: null
        wrong_time,no_arrival_time,no timestamp: soon
        no_sequence_nor_number,missing_sequence_id,"the sequence_id is missing; missing as well: sequence_number. Fix: map its field in resequencer__columns, or split a list of messages with resequencer__landing.records"
        no_sequence,missing_sequence_id,"the sequence_id is missing. Fix: map its field in resequencer__columns, or split a list of messages with resequencer__landing.records"
        no_number,missing_key,"the sequence_number is missing"

  - name: int_resequencer__routed__names_what_is_wrong_with_a_template
    model: int_resequencer__routed
    config: *only_here
    description: >
      The detail names the field that group_by or key does not find. For a two-part key, it names the part that is out of range or
      not a number.
    overrides:
      vars:
        resequencer__columns: {}
        resequencer__forwarding: null
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: pairs, group_by: '##sequence_id##/##y##', key: ['##x##', '##sequence_number##'], key_substitution: ['s/^FY//', 's/^none$//'], wrap_at: 10000, wrap_to: 1, start: 1}
    given:
      - input: ref('stg_resequencer__records')
        format: sql
        rows: |
          select
              cast(1 as bigint) as intake_cursor, cast(1 as bigint) as intake, cast(1 as bigint) as place, message_id, sequence_id,
              sequence_number, str_to_map(properties, ',', '=') as properties, cast(null as string) as body, cast(null as string) as message_type,
              cast(null as string) as undecodable, timestamp_seconds(1) as arrived_at, '1' as arrived_at_text,
              cast(null as bigint) as sequence_total, false as is_last, cast(null as string) as raw_record
          from values
              ('right', 's', '1', 'x=2026,y=a'),
              ('first_is_substituted', 's', '1', 'x=FY2026,y=a'),
              ('no_property_of_the_group', 's', '1', 'x=2026'),
              ('nothing_of_the_group', null, null, 'x=2026'),
              ('no_first_part', 's', '1', 'y=a'),
              ('no_part', 's', null, 'y=a'),
              ('nothing_left', 's', 'none', 'x=2026,y=a'),
              ('below_the_range', 's', '0', 'x=2026,y=a'),
              ('above_the_range', 's', '10000', 'x=2026,y=a'),
              ('second_is_no_number', 's', 'one', 'x=2026,y=a'),
              ('first_is_no_number', 's', '1', 'x=MMXXVI,y=a')
              as messages (message_id, sequence_id, sequence_number, properties)
    expect:
      format: csv
      rows: |
        message_id,rejection_reason,rejection_detail
        right,,
        first_is_substituted,,
        no_property_of_the_group,missing_sequence_id,"a field of group_by is missing: y"
        nothing_of_the_group,missing_sequence_id,"a field of group_by is missing: sequence_id, y; missing as well: sequence_number"
        no_first_part,missing_key,"a field of key is missing: x"
        no_part,missing_key,"a field of key is missing: x, sequence_number"
        nothing_left,missing_key,the value of key is empty
        below_the_range,invalid_key,"0 after the slash is not from 1 to 9999: 2026/0"
        above_the_range,invalid_key,"10000 after the slash is not from 1 to 9999: 2026/10000"
        second_is_no_number,invalid_key,"not a whole number of 64 bits, before or after the slash: 2026/one"
        first_is_no_number,invalid_key,"not a whole number of 64 bits, before or after the slash: MMXXVI/1"
