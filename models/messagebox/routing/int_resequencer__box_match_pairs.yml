version: 2

models:
  - name: int_resequencer__box_match_pairs
    description: >
      Matches, and how the message goes. One row is a message and a subscription that it matches.
    columns:
      - name: match_count
        description: How many subscriptions get the message at most.
      - name: correlation
        description: The message's values of correlate, as a JSON list; null where one is missing.
      - name: mode
        description: 'ordered: to the ledger; listen: to the instances that wait for its values; line: to the instance of its convoy; plain: to an instance of its own.'
      - name: is_missing
        description: 'Whether a property of correlate is missing: then the subscription does not get it.'
      - name: instance
        description: Key of the instance that it makes, if it makes one.
      - name: component
        description: 'What has a common life: m<intake>/<place>/<subscription> of plain, o… of ordered, l<subscription>/<values> of line; null of listen, where the instances say it.'
