models:
  - name: py_resequencer__advice
    description: >
      The data behind resequencer__bake_time_advice and resequencer__advice_backtest, which add a contract. One row per ruleset and history
      slice, with the advice before the slice and its result. The row for the next slice is the current advice, and has a null
      slice_start_us.
    config:
      meta: {key_tested_by: resequencer__advice_backtest}
      # This repeats the logic of settings(), because a properties file cannot call macros.
      enabled: "{{ ((var('resequencer__python_models') ~ var('resequencer__advice')) | lower) == 'truetrue' }}"
    columns:
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_analysis') }}"
      - name: slice_start_us
        description: Start of the slice in microseconds since 1970. Null for the next slice.
      - name: target_late_rate
        description: Share of messages that may be late. Null if the ruleset has late_cost and wait_cost.
      - name: advised_ms
        description: 'Bake time to set, in milliseconds; null with too little data.'
      - name: lower_ms
        description: 'The bake time that meets the target exactly lies between this and upper_ms (95 %).'
      - name: upper_ms
        description: Upper bound of that bake time. Null if the history gives none.
      - name: predicted_late_rate
        description: 'Late rate to expect at advised_ms, 0 to 1.'
      - name: predicted_mean_wait_ms
        description: >
          Mean wait of a released message at advised_ms, in milliseconds. Null beyond the end of resequencer__bake_time_trade_off.
      - name: predicted_max_buffer
        description: The most messages held at once at advised_ms. Null beyond the end of resequencer__bake_time_trade_off.
      - name: basis
        description: empirical (observed lateness), fitted_tail (extrapolated by a fitted distribution) or too_little_data.
      - name: sample_size
        description: Number of messages that the advice is based on.
      - name: drift
        description: Whether the newest slices (an eighth to three quarters of them) differ significantly from the rest.
      - name: lower_late_rate
        description: 'The late rate of the next slice lies between this and upper_late_rate (95 %).'
      - name: upper_late_rate
        description: 'See lower_late_rate.'
      - name: slice_ms
        description: Length of a history slice in milliseconds (resequencer__advice_slice). Null if no message has arrived.
      - name: forget_factor
        description: Weight of a slice relative to the next newer one.
      - name: message_count
        description: 'Messages of the slice.'
      - name: late_count
        description: Messages of the slice that would have been late at advised_ms.
      - name: late_rate
        description: 'Their share, 0 to 1.'
      - name: is_covered
        description: Whether late_rate is between lower_late_rate and upper_late_rate.
      - name: outage_count
        description: Outages in the history behind the current advice. Null with fewer than 8 slices, and for advice by cost.
      - name: has_too_few_outages
        description: Whether there is no current advice because it would rest on one or two outages.
      - name: calm_advised_ms
        description: >
          The current advice for the history without its outages, in milliseconds. It can raise an automatic bake time, but not lower it.
          Null unless has_too_few_outages is true, and null with too little data.
