version: 2

models:
  - name: int_resequencer__box_active_instances
    description: >
      Instances that have not ended, those of ordered subscriptions among them (int_resequencer__box_ordered_instances), with how many references each still has; the report of an open routing failure is one. One row is an
      instance.
    columns:
      - name: host
        description: Host of its subscription, as that was defined when it made the instance (of an ordered one as it was defined last); null of a report.
      - name: instance_uid
        description: 'Its uid: of the message and the subscription that made it, or as a host gave it.'
      - name: service
        description: Service of its subscription; RoutingFailureReport of a report.
      - name: class
        description: Type of the service; routing_failure of a report.
      - name: process_id
        description: What runs it, as its begin said.
      - name: state
        description: 1, 2, 4, 8, 32, 64 or 256 (macro state_name); 32 of a report.
      - name: subscription
        description: Subscription it is of; null of a report.
      - name: reason
        description: Why it is in 4 or 32.
      - name: created_us
        description: When it was made, in microseconds since 1970.
      - name: changed_us
        description: When its state changed last.
      - name: reference_count
        description: How many references it has that are not done; of a report 1.
