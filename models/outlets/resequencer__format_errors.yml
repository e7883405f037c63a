anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__format_errors
    description: >
      Fields of released messages for which the ruleset's format or set_properties causes a Spark error. These fields are null in
      resequencer__released. One row is one failed operation on one field of one message.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, message_id, sequence_number, field, detail, batch_id]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: The ruleset that defines the format.
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        data_type: bigint
        description: "{{ doc('resequencer__sequence_number__of_message') }}"
      - name: field
        data_type: string
        description: body, message_type, or the name of the property.
      - name: detail
        data_type: string
        description: The operation that failed, and its result.
      - name: batch_id
        data_type: bigint
        description: Batch that released the message.

unit_tests:
  - name: resequencer__format_errors__names_fields_that_raise
    model: resequencer__format_errors
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      A value whose format causes a Spark error gives a row. Valid values and stand-ins give none.
    overrides:
      macros:
        # A unit test cannot reproduce the errors of real templates and substitutions, so url_decode causes one.
        format_values: {body: url_decode(body)}
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: all, format: [{field: body, template: '##body##'}]}]
    given:
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              'released' as disposition, 'all' as ruleset, 's' as sequence_id, message_id, cast(place as bigint) as sequence_number,
              cast(null as string) as message_type, cast(null as map<string, string>) as properties, body, is_stand_in,
              cast(7 as bigint) as batch_id
          from values (1, 'good', '%41', false), (2, 'bad', '%zz', false), (3, 'stands in', '%zz', true)
              as messages (place, message_id, body, is_stand_in)
    expect:
      format: sql
      rows: |
        select
            'all' as ruleset, 's' as sequence_id, 'bad' as message_id, cast(2 as bigint) as sequence_number, 'body' as field,
            'format[0] cannot be computed: Spark raises an error over it' as detail, cast(7 as bigint) as batch_id
