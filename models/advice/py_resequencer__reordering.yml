models:
  - name: py_resequencer__reordering
    description: >
      The data behind resequencer__reordering and resequencer__reorder_density, which add a contract: reordering metrics of RFC 4737 and RFC
      5236. One row per sequence and epoch.
    config:
      meta: {key_tested_by: resequencer__reordering}
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' }}"
    columns:
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: displacement
        description: Message counts by displacement, which is negative for early messages (RFC 5236, FD).
      - name: buffer_occupancy
        description: Arrival counts by the number of messages held afterwards (RFC 5236, FB).
      - name: n_reordering
        description: Messages that are n-reordered by n (RFC 4737, 5.3), n up to 32.
      - name: message_count
        description: 'Distinct numbers.'
      - name: reordered_count
        description: Messages that arrived after a higher number (3.3).
      - name: max_extent
        description: >
          Largest distance from a reordered message back to the earliest higher one (4.2). This and the following metrics are null if no
          message is reordered.
      - name: mean_extent
        description: 'Mean of the extents.'
      - name: max_late_time_ms
        description: Longest time since that higher message arrived (4.3), in milliseconds. This is the lateness.
      - name: mean_late_time_ms
        description: 'Mean of those times.'
      - name: max_n_reordering
        description: 'The largest n for which a message is n-reordered (5.3): the n messages just before it are all higher.'
      - name: gap_count
        description: 'Reordering discontinuities that follow another one (4.5).'
      - name: mean_gap
        description: 'Mean places from one to the next.'
      - name: mean_gap_time_ms
        description: 'Mean time from one to the next, in milliseconds.'
      - name: mean_free_run
        description: 'Messages in order per reordered one (4.6).'
      - name: free_run_variation
        description: 1 if all in-order runs are equally long. It grows as their lengths differ (4.6).
