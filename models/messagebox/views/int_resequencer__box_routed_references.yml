version: 2

models:
  - name: int_resequencer__box_routed_references
    description: >
      What routing has decided, with uids. One row is a message and a subscription that it matched (of an instance subscription: and an
      instance).
    columns:
      - name: message_uid
        description: Uid of its message.
      - name: founder
        description: 'Who made the instance (intake, place, message_id, subscription): the message itself, where no other has.'
      - name: its_instance_uid
        description: Uid of its instance; null of an ordered subscription.
