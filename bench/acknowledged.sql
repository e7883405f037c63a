-- Row a+ by hand: the verdicts of one_commit_decoded.sql, a join and a running maximum.
-- It is correct only if each released message has exactly one outcome, `delivered`.
with reported as (
    select
        decided.*,
        outcomes.at as reported_at
    from ({decided}) as decided
    left join parquet.`{outcomes}` as outcomes on decided.disposition = 'released' and decided.message_id = outcomes.message_id
),

sent as (
    select
        * except (settled_at),
        greatest(settled_at, case when disposition = 'released' then max(reported_at) over earlier end) as settled_at
    from reported
    window earlier as (partition by sequence_id order by release_position rows between unbounded preceding and 1 preceding)
)

select
    * except (disposition, body, written_as),
    case when written_as <> 'attempt' then body end as body,
    written_as as disposition
from sent
    lateral view explode(if(reported_at is null, array(disposition), array(disposition, 'attempt'))) written as written_as
