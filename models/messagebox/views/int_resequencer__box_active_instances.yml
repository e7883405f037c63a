models:
  - name: int_resequencer__box_active_instances
    description: >
      Instances that have not ended, one per row, with their number of open references. This includes instances of ordered subscriptions
      (int_resequencer__box_ordered_instances) and the reports of open routing failures.
    columns:
      - name: host
        description: >
          Host of the subscription version that created the instance, or of the latest version if it is ordered. Null for a report.
      - name: instance_uid
        description: Its uid, derived from the message and subscription that created it, or given by a host.
      - name: service
        description: Service of its subscription. RoutingFailureReport for a report.
      - name: class
        description: Type of the service. routing_failure for a report.
      - name: process_id
        description: The process named by its begin action.
      - name: state
        description: 1, 2, 4, 8, 32, 64 or 256 (macro instance_state_name). 32 for a report.
      - name: subscription
        description: Its subscription. Null for a report.
      - name: reason
        description: Why it is suspended (state 4 or 32).
      - name: created_us
        description: When it was made, in microseconds since 1970.
      - name: changed_us
        description: When its state changed last.
      - name: reference_count
        description: Number of its references that are not done. 1 for a report.
