models:
  - name: int_resequencer__box_match_pairs
    description: One row per message and matching subscription, with its routing mode.
    columns:
      - name: match_count
        description: How many subscriptions get the message at most.
      - name: correlation
        description: The message's values of correlate, as a JSON list; null where one is missing.
      - name: mode
        description: >
          ordered: to the ledger. listen: to the instances that wait for its values. line: to the instance of its convoy. plain: to an
          instance of its own.
      - name: is_missing
        description: Whether a property of correlate is missing. If so, the subscription does not receive the message.
      - name: instance
        description: Key of the instance that the match creates, if it creates one.
      - name: component
        description: >
          The component: m<intake>/<place>/<subscription> for plain, o… for ordered, l<subscription>/<values> for line. Null for listen,
          which uses the components of the waiting instances.
