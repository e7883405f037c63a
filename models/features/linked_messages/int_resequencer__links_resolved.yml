models:
  - name: int_resequencer__links_resolved
    description: >
      One row per entry. A linked message (span_to, previous) gets the number that it must follow. A message that covers several
      numbers (span_to) gets the position of the last one.
    columns:
      - name: position
        description: For a message that covers several numbers, the last of them. Otherwise unchanged.
      - name: extras
        description: >
          For a linked message, extras.link is set. first is the first number that it covers. needs is the number up to which all
          messages must be released or skipped before it. If needs is null, the message does not wait.

unit_tests:
  - name: int_resequencer__links_resolved__reaches
    model: int_resequencer__links_resolved
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      spans: 4 to 6. wraps: the counter wraps at 16, so 14 to 1 ends at 17. points: 7 follows 4, and the start, 1, follows nothing,
      whatever it names. counts_down: the numbers are mirrored. plain: unchanged.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: linked, span_to: "##to##"}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              name as order_group, case when name = 'plain' then null when name in ('points', 'counts_down') then 'previous' else 'span_to' end as linked_by,
              case when name = 'wraps' then 16L end as wrap_at, 0L as wrap_to, name = 'counts_down' as is_descending
          from values ('spans'), ('wraps'), ('points'), ('counts_down'), ('plain') as groups (name)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              order_group, 'message' as kind, cast(position as bigint) as position, 1L as start_position, named_struct('linked_number', cast(linked_number as bigint)) as message,
              {% raw %}{{ row_of('extras') }}{% endraw %} as extras
          from values
              ('spans', 4, 6), ('wraps', 14, 1), ('points', 7, 4), ('points', 1, 0), ('counts_down', -8, 9), ('plain', 3, null)
              as entries (order_group, position, linked_number)
    expect:
      format: csv
      rows: |
        order_group,position
        spans,6
        wraps,17
        points,7
        points,1
        counts_down,-8
        plain,3
