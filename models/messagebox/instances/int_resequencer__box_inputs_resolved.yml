models:
  - name: int_resequencer__box_inputs_resolved
    description: >
      This batch's outcomes and instance actions, resolved to their targets. One row per input and component. An outcome has several rows if
      several instances may have received its message. A rejected input has one row, with the problem.
    columns:
      - name: kind
        description: delivery or action.
      - name: what
        description: The outcome (delivered, failed) or the action.
      - name: record
        description: The record as it arrived (row type input).
      - name: intake
        description: The intake of the record.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: at
        description: Position in the event order.
      - name: component
        description: The component of the target instance.
      - name: instance
        description: >
          Key of the target instance: an existing one, one that the batch may create, or h<uid> for one that a host names. Null for an
          outcome that names none.
      - name: founder
        description: What created the instance (row type founder). For a host's own instance, its uid.
      - name: version
        description: For an action, the version that its subscription had at that time.
      - name: correlation
        description: The values that it names, as a JSON list in the order of correlate. Null if one is missing.
      - name: reference
        description: For an outcome, the reference that it settles.
      - name: problem
        description: >
          unknown_subscription, not_applicable, missing_field, unknown_message, ambiguous_message or no_attempt. Null if none has been found
          so far. The fold checks the rest (macro next_instance_state).
