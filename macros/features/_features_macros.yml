version: 2

macros:
  - name: chain
    docs: {show: false}
    description: The steps from records to verdicts, in order, each with the feature that it needs.

  - name: used_features
    docs: {show: false}
    description: Which optional features the settings use.

  - name: _order_groups_of_vars
    docs: {show: false}
    description: The order groups as the vars give them, while dbt parses.

  - name: feature_enabled
    docs: {show: false}
    description: Whether a feature's models are in dbt's graph.
    arguments:
      - name: feature
        type: string
        description: A key of used_features.

  - name: _is_used
    docs: {show: false}
    description: Whether the settings use a feature.
    arguments:
      - name: feature
        type: string
        description: A key of used_features.

  - name: feature_in_use
    docs: {show: false}
    description: Whether this batch needs a feature.
    arguments:
      - name: feature
        type: string
        description: A key of used_features.

  - name: with_features
    docs: {show: false}
    description: The input of a plain step, after the feature steps that are in use.
    arguments:
      - name: parent
        type: relation
        description: The plain step before it.
      - name: step
        type: optional[string]
        description: The name of the step in the chain. The default is the calling model.

  - name: previous_step
    docs: {show: false}
    description: The input of a feature step.
    arguments:
      - name: step
        type: optional[string]
        description: The name of the step in the chain. The default is the calling model.

  - name: _steps_before
    docs: {show: false}
    description: The part of the chain from the last plain step up to a step.
    arguments:
      - name: step
        type: optional[string]
        description: The name of the step in the chain. The default is the calling model.

  - name: ref_or_empty
    docs: {show: false}
    description: A feature's model, or its columns without rows where the feature is not in use.
    arguments:
      - name: name
        type: string
        description: The name of the model.

  - name: omit_unused_columns
    docs: {show: false}
    description: Keeps the columns of unused features out of the ledger's new files (pre-hook).
