models:
  - name: int_resequencer__box_reports
    description: >
      The rows of int_resequencer__box_outcomes_and_actions at their final place in the order of events. One row is one delivery or action.
    columns:
      - name: at
        description: Place in the order of events. An outcome whose message arrives at the same moment follows the messages of that moment.
