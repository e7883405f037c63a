anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: py_resequencer__lateness_by_slice
    description: >
      The histogram of lateness per time slice (resequencer__advice_slice), from which all advice is computed. One row per ruleset, slice
      and lateness bin. A bin is at most 1/32 of its value wide.
    config:
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' }}"
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, slice_start, lateness_ms]
          config: *unless_lean
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
      - name: slice_start
        description: When the slice begins.
      - name: lateness_ms
        description: Lower end of the bin, in milliseconds. 0 for messages that arrived in order.
      - name: message_count
        description: Messages of the slice in that bin.
      - name: slice_us
        description: Length of the ruleset's slices in microseconds. With auto, it depends on the length of the history.
