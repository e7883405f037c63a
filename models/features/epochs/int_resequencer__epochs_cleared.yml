models:
  - name: int_resequencer__epochs_cleared
    description: >
      One row per entry, without an epoch if it is new.
    columns:
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} This is the stored epoch, or null."

unit_tests:
  - name: int_resequencer__epochs_cleared__new_and_carried
    model: int_resequencer__epochs_cleared
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: A carried entry keeps its epoch.
    given:
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select * from values ('new', 1, null), ('carried', 2, 2) as entries (name, epoch, stored_epoch)
    expect:
      format: csv
      rows: |
        name,epoch
        new,
        carried,2
