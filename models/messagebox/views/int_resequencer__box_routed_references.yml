models:
  - name: int_resequencer__box_routed_references
    description: Routing decisions with uids. One row per message and matching subscription, and for an instance subscription per instance.
    columns:
      - name: message_uid
        description: Uid of its message.
      - name: founder
        description: The message that created the instance (intake, place, message_id, subscription). It may be this message.
      - name: its_instance_uid
        description: Uid of its instance; null of an ordered subscription.
