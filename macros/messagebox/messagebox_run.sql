{% macro messagebox_run() -%}
    {#-
        This run of the MessageBox. It is computed once per invocation. Unit tests can override it.
          number                       the run number
          clock_us, previous_clock_us  its clock and the previous one (or none), in microseconds since 1970
          last                         the number of the newest batch, or none before the first
          arrivals_from, arrivals_to   the range with new arrivals: after `from` (none: no bound), up to `to` (none: there are none)
          inputs_from, inputs_to       the same for deliveries and actions
          waiting                      the intakes of messages that were ahead of the clock and are now due
          asks_again                   there are `reroute` or `backfill` actions, each of which starts a batch
          names_messages               there are outcomes that name a message by its uid
          names_instances              there are actions or outcomes that name an instance
          has_instance_events          there may be outcomes, actions, changed subscriptions, convoys or waiting instances
          has_unrouted                 some version of a subscription has `match: unrouted`
          properties                   the properties that any version of a subscription matches or correlates by
          is_idle                      there is nothing to route, and nothing was reported
          is_rebuild                   --full-refresh
    -#}
    {%- do return(asked_once('messagebox', _asked_messagebox_run)) -%}
{%- endmacro %}
