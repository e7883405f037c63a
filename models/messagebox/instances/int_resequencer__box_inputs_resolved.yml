version: 2

models:
  - name: int_resequencer__box_inputs_resolved
    description: >
      Actions about instances and outcomes of this batch, with what they mean. One row is one of them and a component that it concerns:
      several, where the outcome is of a message that several instances may have got. What cannot be taken is one row, with the problem.
    columns:
      - name: kind
        description: delivery or action.
      - name: what
        description: The outcome (delivered, failed) or the action.
      - name: record
        description: As it came (row input).
      - name: intake
        description: What it was taken in with.
      - name: place
        description: Place within the intake.
      - name: at
        description: Place in the order of events.
      - name: component
        description: What has a common life with the instance that is meant.
      - name: instance
        description: 'Key of the instance that is meant: one that is there, one that the batch may make, or h<uid> of one that a host names; null of an outcome that names none.'
      - name: founder
        description: Who made the instance (row founder); of a host's own its uid.
      - name: version
        description: Of an action, version of the subscription that it names, as it was then.
      - name: correlation
        description: The values that it names, as a JSON list in the order of correlate; null where one is missing.
      - name: reference
        description: Of an outcome, the reference that it is about.
      - name: problem
        description: 'unknown_subscription, not_applicable, missing_field, unknown_message, ambiguous_message or no_attempt; null: none so far, the rest is judged when its turn comes (macro life_after).'
