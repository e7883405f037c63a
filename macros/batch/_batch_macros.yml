version: 2

macros:
  - name: bake_periods
    docs: {show: false}
    description: "For order groups with bake_time auto: which bake time was in force when, [{from_us, to_us, bake_us}] by name."
    arguments:
      - name: ledger
        type: optional[relation]
        description: "The ledger, or none before the first run."
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
  - name: current_batch
    docs: {show: false}
    description: "What this run is about (number, clock, bounds of arrivals), looked up once per invocation. Unit tests override it."
  - name: next_bake_time
    docs: {show: false}
    description: "The bake time of the next batch: {bake_us, batches_below, is_advised}. It rises at once, and falls after three batches with lower advice."
    arguments:
      - name: auto
        type: dict[string, any]
        description: "The bounds, and what it is at first."
      - name: before
        type: optional[dict[string, any]]
        description: "The order group as the last batch recorded it. None: the first batch."
      - name: advised_us
        type: optional[integer]
        description: "What is advised, in microseconds. None: too little data."
  - name: take_actions
    docs: {show: false}
    description: "Looks up which actions a batch is about, so that the ledger is compiled without what they do not ask for. Sets begins_anew of the batch."
    arguments:
      - name: inputs
        type: relation
        description: "The table of deliveries and actions."
      - name: batch
        type: dict[string, any]
        description: "The batch, as current_batch gives it."
  - name: take_bake_times
    docs: {show: false}
    description: "For order groups with bake_time auto, takes the bake time of this batch from what is advised and what the last batch recorded."
    arguments:
      - name: ledger
        type: optional[relation]
        description: "The ledger, or none before the first run."
      - name: last
        type: dict[string, any]
        description: "What previous_batch gives, empty before the first run."
  - name: _asked_batch
    docs: {show: false}
    description: "The batch of this run, as current_batch gives it, asked of the lake."
  - name: _stated_batch
    docs: {show: false}
    description: "A batch of before (resequencer__batch) as it was, so that the steps show what they were then. Raises an error where it is not kept any more."
    arguments:
      - name: number
        type: integer
        description: "Number of the batch."

  - name: arrival_moment
    docs: {show: false}
    description: The moment at which a new message arrives.
    arguments:
      - name: effective_us
        type: string
        description: SQL of its effective arrival, in microseconds since 1970.
