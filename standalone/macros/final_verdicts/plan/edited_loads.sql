{#- If the input has not only gained rows, a run also reads the stored rows that an edit may have replaced. query/edits.sql pairs them. -#}

{% macro columns_by_role(rule, names) -%}
    {#-
        The stored input columns `names`, in these lists:
          all       all of them
          checked   those that can make a row fail, apart from its sequence, its number and its load
          arrival   those that arrived_at or loaded_at read
          unplaced  all but those of the sequence, the number, and the id of a sort key
          contents  all but those that only say when or how a row was loaded
          payload   the contents, but for the sequence and the number
    -#}
    {%- set place = rule.sequence + rule.key_parts -%}
    {%- set of_place, of_order = resequencer._named_in(names, place), resequencer._named_in(names, place + rule.tiebreak) -%}
    {%- set arrival = resequencer._named_in(names, [rule.arrived_at, rule.loaded_at]) -%}
    {%- set checked = [rule.arrived_at != rule.loaded_at and rule.arrived_at, rule.is_last, rule.total] -%}
    {%- set kept, contents = of_order + resequencer._named_in(names, rule.message_id + rule.content_id), [] -%}
    {%- for name in names if name in kept or not (name in arrival or name.startswith('_')) -%}{%- do contents.append(name) -%}{%- endfor -%}
    {%- do return({
        'all': names,
        'checked': resequencer._named_in(names, checked) | reject('eq', rule.loaded_at) | list,
        'arrival': arrival,
        'unplaced': resequencer.columns_not_named_in(names, place + rule.message_id),
        'contents': contents,
        'payload': contents | reject('in', of_place) | list,
    }) -%}
{%- endmacro %}

{% macro _named_in(names, expressions) -%}
    {%- do return(names | reject('in', resequencer.columns_not_named_in(names, expressions | select | list)) | list) -%}
{%- endmacro %}

{% macro text_of_columns(names, row='') -%}
    {%- set values = [] -%}
    {%- for name in names -%}{%- do values.append(row ~ resequencer.quoted_name(name)) -%}{%- endfor -%}
    {%- do return('string(struct(' ~ (values or [0]) | join(', ') ~ '))') -%}
{%- endmacro %}

{% macro reach_of_payload(rule) -%}
    {#-
        Where the payload tells the messages apart, as a primary key does: in the 'model', only in a 'sequence', or none.
        A sample of the model decides. A few rows may differ by chance, so those must also have a column that is an id.
    -#}
    {%- set can_ask = resequencer.can_be_queried(this, rule.sequence + rule.key_parts) -%}
    {%- if not (rule.columns.payload and can_ask) -%}{%- do return(none) -%}{%- endif -%}
    {%- set query -%}
        select count(distinct payload) as payloads, count(distinct payload, place) as messages
        from (
            select {{ resequencer.text_of_columns(rule.columns.payload) }} as payload, {{ resequencer._hash_of_place(rule) }} as place
            from {{ this }} where {{ resequencer.verdict_names(rule.prefix).verdict }} in ('released', 'pending') limit 10000
        )
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}
    {%- set has_id = rule.message_id or rule.content_id or modules.re.search('(?im)(^|_)(uu)?id$', rule.columns.payload | join('\n')) -%}
    {%- do return(none if found.payloads < found.messages else 'model' if has_id or found.messages > 100 else 'sequence') -%}
{%- endmacro %}

{% macro _hash_of_place(rule) -%}
    xxhash64(string(struct({{ (rule.sequence + [resequencer.number_of(rule, rule.number)]) | join(', ') }})))
{%- endmacro %}

{% macro edited_loads(relation, rule, stored, cursor, found, read_filter) -%}
    {#-
        The further `ranges` to read, and whether the input `is_restamped`: it has the rows of the last run again, under a new load.
        `found` is the result of a scan, and `read_filter` the condition for the rows that the run reads anyway.
    -#}
    {%- set gone, ranges = found.open.get('gone', []), [] -%}
    {%- if found.lowest is none and not found.groups -%}{%- do return({'ranges': [], 'is_restamped': false}) -%}{%- endif -%}
    {#- Old loads expire first. So the rows of any other load that the input has lost were edited or deleted. -#}
    {%- set lowest = cursor.load if found.lowest is none else found.lowest -%}
    {%- for range in gone if found.open.new_rows and (range.high is none or range.high >= lowest) -%}
        {%- do ranges.append(range) -%}
    {%- endfor -%}

    {%- set is_all_new = lowest > cursor.load -%}
    {%- set seeks_settled = is_all_new or (rule.is_sorted and 'gone' in found.open and found.open.new_rows) -%}
    {%- set changed = resequencer.first_row(resequencer._changed_rows(
        relation, rule, stored, cursor, read_filter, lowest if seeks_settled else none, is_all_new
    )) if seeks_settled or stored.pending_count else {'ranges': [], 'changed_count': 0} -%}

    {%- set count = changed.changed_count -%}
    {#- A loader that continues from its last row repeats that one, which may be the whole of the last run. -#}
    {%- set has_most = 2 * count > changed.get('row_count', 0) and (count > 1 or found.open.new_rows == 1 or stored.is_restamped) -%}
    {%- set is_restamped = (stored.is_restamped and lowest == cursor.load) or (is_all_new and has_most) -%}
    {%- do return({'ranges': ranges + changed.ranges, 'is_restamped': is_restamped}) -%}
{%- endmacro %}

{% macro lowest_compared_load(cursor) -%}
    {%- set has_limit = cursor.lookback != 'all' and cursor.load is not none -%}
    {%- do return(cursor.load - resequencer.lookback_in(cursor.lookback, cursor.type, cursor.load) if has_limit else none) -%}
{%- endmacro %}

{% macro ranges_of_pending_rows(stored, cursor) -%}
    {%- set ranges, lowest = [{'low': none}] if stored.has_pending_without_load else [], resequencer.lowest_compared_load(cursor) -%}
    {%- for low in stored.pending_loads -%}
        {%- set high = stored.pending_up_to if loop.last else low -%}
        {%- do ranges.append({'low': [low, lowest] | reject('none') | max, 'high': high}) if lowest is none or high >= lowest -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _changed_rows(relation, rule, stored, cursor, read_filter, lowest, is_all_new) -%}
    {#- A query for the pending rows, and the settled ones below the `lowest` load, whose number the input has with other values. -#}
    {%- set names, value = resequencer.verdict_names(rule.prefix), resequencer.comparable_load(rule.loaded_at, cursor.type) -%}
    {%- set place = resequencer._hash_of_place(rule) -%}
    {%- set checksum = 'xxhash64(' ~ resequencer.text_of_columns(rule.columns.all) ~ ')' -%}
    {%- set load = resequencer.load_number(rule.loaded_at, cursor.input_type) -%}
    {%- set compared = 'true' if rule.lookback == 'all' else cursor.unread_filter -%}

    {%- set pending = resequencer.ranges_of_pending_rows(stored, cursor) -%}
    {%- set conditions = [read_filter] + resequencer.conditions_of_ranges(pending, rule.loaded_at, cursor.type) -%}
    select
        collect_list(if(read_count > 0, struct(low, high), null)) as ranges,
        nvl(sum(changed_count), 0) as changed_count, nvl(sum(row_count), 0) as row_count
    from (
        select
            min(if(is_read, load, null)) as low, max(if(is_read, load, null)) as high,
            count_if(is_read) as read_count, count_if(is_changed) as changed_count, count(*) as row_count
        from (
            select *, is_changed and {{ 'true' if rule.is_sorted else 'checksum <> 0' }} as is_read
            from (
                select load, checksum, array_contains(checksums, checksum) is false as is_changed
                from (
                    select {{ place }} as place, {{ load }} as load, {{ checksum }} as checksum
                    from {{ this }} where {{ names.verdict }} = 'pending' and {{ compared }}
                    {%- if lowest is not none %}
                    union all
                    select {{ place }}, {{ load }}, 0
                    from {{ this }}
                    where {{ names.settled_run }} {{ '= ' ~ stored.run if is_all_new else 'is not null' }}
                        and {{ value }} < {{ resequencer.load_literal(lowest, cursor.type) }} and {{ compared }}
                    {%- endif %}
                )
                left join (
                    select {{ place }} as place, collect_set({{ checksum }}) as checksums
                    from {{ relation }} where {{ conditions | join(' or ') }}
                    group by 1
                ) using (place)
            )
        )
        group by {{ resequencer.range_of_load('load', cursor.load) }}
    )
{%- endmacro %}
