{#-
    A load is open if the input has rows in it, and they are not exactly the model's. Only open loads are matched row by row.
    A run takes the cheapest of three ways to find the open loads:
      1. The stored proof (loads/input_proof.sql) shows that the old rows are as they were, or how many have landed among them.
      2. The old loads still give the stored checksum, so none of them is open. That takes a scan of the input.
      3. The loads are compared with the model's (compared_loads.sql). That takes a scan of both.
-#}

{% macro loads_to_read(relation, rule, stored, hashes) -%}
    {#-
        Returns the stored_cursor with these entries:
          unread_filter   the condition for the input rows that this run reads
          open_loads      the step `_open_loads`, if that condition needs it
          rereads         whether the model may have rows that meet it
          is_fixed        whether the run stores exactly the load `reached`. Rows that land after the comparison then cannot move the cursor
          input_checksum  the checksum of the whole input, if it has no load above `reached`
          proof           the input's proof for the next run. It also has the `lowest` load, and whether the input `is_ahead` of `reached`
          is_split        see split_load.sql
          has_edits       whether the rows that the run reads again may have been edited. `lowest` is then SQL for the input's lowest load
          is_restamped    see edited_loads.sql
          bad_count       at least the number of new rows that are bad by their own values, or none if that is not known
          new_rows        the least number of new rows, if that is known. Unless the run `rereads`, it is their exact number
          newest_us       the newest arrival of the new rows, if the loads have shown it
          model_rows      the number of rows that the model will have. If its row count differs, the next run compares again
    -#}
    {%- set equal_runs = [stored] if stored.input_config_hash == hashes.input_config_hash else [] -%}
    {%- set cursor = dict(
        resequencer.stored_cursor(rule.loaded_at, rule.lookback, equal_runs, rule.types.get(rule.loaded_at)),
        open_loads=none, rereads=true, is_fixed=false, input_checksum=none, proof=none, is_split=none,
        new_rows=none, newest_us=none, model_rows=none, has_edits=false, is_restamped=false, bad_count=none
    ) -%}
    {%- set can_compare = resequencer.can_be_queried(relation, rule.sequence + [rule.number, rule.arrived_at, rule.loaded_at]) -%}
    {%- do cursor.update(is_bad=resequencer.may_be_bad(rule, cursor)) if can_compare -%}
    {%- if resequencer.is_partial_run() -%}
        {%- do return(dict(cursor, unread_filter='false') if resequencer.is_incremental_model() else cursor) -%}
    {%- elif can_compare and cursor.load is none -%}
        {%- do return(resequencer._with_first_loads(relation, rule, stored, cursor)) -%}
    {%- elif can_compare and not resequencer.has_pre_hook() -%}
        {%- do return(resequencer._with_open_loads(relation, rule, stored, cursor)) -%}
    {%- endif -%}

    {#- A pre-hook runs after this macro and may bring any load. So only the query itself can compare them, as for a CTE. -#}
    {%- do cursor.update(is_split=resequencer.is_split_load(relation, rule, cursor, can_ask=false)) if cursor.load is not none -%}
    {%- do cursor.update(resequencer._edits_in_all_rows(relation, rule, cursor)) if stored.run -%}
    {%- if rule.lookback == 'all' and cursor.load is not none -%}
        {%- set range = resequencer.range_of_load(resequencer.load_number(rule.loaded_at, cursor.input_type), cursor.load) -%}
        {%- do cursor.update(
            unread_filter=range ~ ' in (select load_range from _open_loads)',
            open_loads=resequencer.open_loads_in_query(relation, rule, stored, cursor)
        ) -%}
    {%- endif -%}
    {%- do return(cursor) -%}
{%- endmacro %}

{% macro _edits_in_all_rows(relation, rule, cursor) -%}
    {%- set load = resequencer.load_number(rule.loaded_at, cursor.input_type) -%}
    {%- set rows = relation ~ ('' if rule.lookback == 'all' else ' where ' ~ cursor.unread_filter) -%}
    {%- do return({'has_edits': true, 'lowest': '(select min(' ~ load ~ ') from ' ~ rows ~ ')'}) -%}
{%- endmacro %}

{% macro _with_first_loads(relation, rule, stored, cursor) -%}
    {%- set is_fixed = not resequencer.has_pre_hook() -%}
    {%- set history = resequencer._history_of_rule(relation, rule, none) if is_fixed and not stored.table_rows else none -%}
    {%- set found = resequencer._scanned_loads(relation, rule, cursor) -%}
    {%- do resequencer._check_loads_stay(relation, rule, cursor, found.groups[0]) if found.lowest is not none -%}
    {%- set cursor = dict(resequencer.cursor_up_to(cursor, found.newest), type=found.type, is_fixed=is_fixed) -%}
    {%- do cursor.update(resequencer._edits_in_all_rows(relation, rule, cursor)) if stored.run -%}
    {%- if not is_fixed or stored.table_rows -%}{%- do return(cursor) -%}{%- endif -%}

    {%- set row_count = found.groups | sum('row_count') -%}
    {%- do return(dict(
        cursor, input_checksum=none if found.future_count else found.groups | sum('checksum'), model_rows=row_count,
        bad_count=found.groups | sum('bad_count'),
        proof=resequencer._proof_of_rule(history, cursor.reached, dict(found, input_count=row_count))
    )) -%}
{%- endmacro %}

{% macro _check_loads_stay(relation, rule, cursor, before) -%}
    {#- A view may compute a time such as now() - interval 5 minutes. All its loads then move between two queries. -#}
    {%- set plan = run_query('explain extended select ' ~ rule.loaded_at ~ ' from ' ~ relation ~ ' where false').rows[0][0] -%}
    {%- if modules.re.search('\\b(now|current_timestamp|localtimestamp)[(]', plan) -%}
        {%- for after in resequencer.loads_of_input(relation, rule.loaded_at, cursor).groups if after.low is not none -%}
            {%- if after.row_count == before.row_count and after.low - before.low == after.high - before.high != 0 -%}
                {%- do exceptions.raise_compiler_error(resequencer.time_of_query_error()) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro _with_open_loads(relation, rule, stored, cursor) -%}
    {#- The two shortcuts hold only if the model has lost no row. -#}
    {%- set is_whole = stored.model_rows == stored.table_rows -%}
    {%- set history = resequencer._history_of_rule(relation, rule, stored.proof) -%}
    {%- set has_proof = is_whole and history and history.has_only_gained and stored.proof.load == cursor.load -%}
    {%- set found = (has_proof and resequencer._loads_by_proof(relation, rule, stored, cursor, history))
        or resequencer._loads_by_scan(relation, rule, stored, cursor, is_whole) -%}

    {#- Rows that land above the newest load from now on wait for the next run. A load in the future has no such limit. -#}
    {%- set value, open = resequencer.comparable_load(rule.loaded_at, cursor.type), found.open -%}
    {%- set moved = resequencer.cursor_up_to(cursor, found.newest) -%}
    {%- set above = value ~ ' > ' ~ resequencer.load_literal(cursor.load, cursor.type) -%}
    {%- set limit = '' if found.future_count else ' and ' ~ value ~ ' <= ' ~ resequencer.load_literal(moved.reached, cursor.type) -%}
    {%- set filter = resequencer._with_ranges(above ~ limit, open.ranges, rule, cursor) -%}

    {%- set has_edits = not (history and history.has_only_gained) -%}
    {%- set edited = resequencer.edited_loads(relation, rule, stored, cursor, found, filter) if has_edits else {'ranges': []} -%}
    {%- set ranges = open.ranges + edited.ranges -%}
    {%- set rereads = ranges | length > 0 or open.has_stored_above or edited.get('is_restamped', false) -%}
    {%- set ranges = ranges + resequencer.ranges_of_pending_rows(stored, cursor) if has_edits and rereads else ranges -%}
    {%- set filter = 'true' if edited.is_restamped else resequencer._with_ranges(above ~ limit, ranges, rule, cursor) -%}

    {#- If the arrival is the load, the query need not look for the clock. -#}
    {%- set shows_clock = limit and not rereads and rule.loaded_at == rule.arrived_at and cursor.type == 'timestamp' -%}
    {%- do return(dict(
        moved,
        unread_filter=filter,
        has_edits=has_edits and rereads,
        lowest='bigint(null)' if found.lowest is none else found.lowest,
        is_restamped=edited.get('is_restamped'),
        bad_count=found.groups | sum('bad_count') + open.get('late_count', 0),
        rereads=rereads,
        is_fixed=true,
        is_split=found.is_split,
        input_checksum=found.checksum if rule.lookback == 'all' and not found.future_count else none,
        proof=resequencer._proof_of_rule(history, moved.reached, found),
        new_rows=open.new_rows,
        newest_us=moved.reached if shows_clock and moved.has_passed_loads else none,
        model_rows=stored.table_rows + open.new_rows
    )) -%}
{%- endmacro %}

{% macro _with_ranges(condition, ranges, rule, cursor) -%}
    {%- set conditions = [condition] + resequencer.conditions_of_ranges(ranges, rule.loaded_at, cursor.type) -%}
    {%- do return('(' ~ conditions | join(' or ') ~ ')' if ranges else condition) -%}
{%- endmacro %}

{% macro _loads_by_proof(relation, rule, stored, cursor, history) -%}
    {#- The result of _loads_by_scan, or none if the rows that have landed among the old ones are not in the newest loads. -#}
    {%- set proof = stored.proof -%}
    {%- set found = resequencer._checked_loads(
        {'groups': [], 'newest': none, 'late_count': 0, 'input_count': proof.rows} if history.is_the_same and not proof.is_ahead
        else resequencer.loads_since_proof(relation, rule.loaded_at, cursor, resequencer.identity_in_load(rule), proof)
    ) -%}
    {%- set is_known = stored.input_checksum is not none and found.late_count == 0 -%}
    {%- set checksum = stored.input_checksum + found.groups | sum('checksum') if is_known else none -%}
    {%- set found = dict(found, lowest=proof.lowest, is_split=none, checksum=checksum) -%}
    {%- if found.late_count == 0 and not proof.is_ahead and not resequencer._may_be_ahead(stored, cursor) -%}
        {%- do return(dict(found, open=resequencer._only_new_loads(found.groups))) -%}
    {%- endif -%}

    {#- Loads mostly commit late by a small part of the history. -#}
    {%- set span = cursor.load - proof.lowest -%}
    {%- for distance in ([span // 1000, span // 30] if found.late_count else [0]) | unique -%}
        {%- set newest_loads = resequencer.is_from_cursor_on(cursor.load - distance, cursor.type, rule.loaded_at, 'all') -%}
        {%- set open = resequencer.compare_with_model(relation, rule, cursor, newest_loads) -%}
        {%- if open.late_count == found.late_count -%}{%- do return(dict(found, open=open)) -%}{%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _loads_by_scan(relation, rule, stored, cursor, is_whole) -%}
    {#- The loads_of_input within the lookback, with their `checksum`, and with the result of compare_with_model as `open`. -#}
    {%- set compared = 'true' if rule.lookback == 'all' else cursor.unread_filter -%}
    {%- set found = resequencer._scanned_loads(relation, rule, cursor, {'is_new': 'load > ' ~ cursor.load}, compared) -%}
    {%- set found = dict(found, checksum=found.groups | sum('checksum'), input_count=found.groups | sum('row_count'), is_split=none) -%}
    {%- set new, old = found.groups | selectattr('is_new') | list, found.groups | rejectattr('is_new') | list -%}

    {%- set is_unchanged = stored.input_checksum is not none and (not old or old | sum('checksum') == stored.input_checksum) -%}
    {%- if is_whole and is_unchanged and not resequencer._may_be_ahead(stored, cursor) -%}
        {%- do return(dict(found, open=resequencer._only_new_loads(new))) -%}
    {%- endif -%}

    {%- set open = resequencer.compare_with_model(relation, rule, cursor, resequencer._unexpired(compared, found, rule, cursor)) -%}
    {%- set is_split = resequencer.is_split_load(relation, rule, cursor, can_ask=true) if found.lowest == cursor.load else none -%}
    {%- do open.ranges.append({'low': cursor.load, 'high': cursor.load}) if is_split and rule.is_sorted -%}
    {%- do return(dict(found, open=open, is_split=is_split)) -%}
{%- endmacro %}

{% macro _unexpired(filter, found, rule, cursor) -%}
    {#- The model's rows below the input's lowest load need no comparison. -#}
    {%- if found.lowest is none -%}{%- do return(filter) -%}{%- endif -%}
    {%- set lowest = [found.lowest, cursor.load] | min -%}
    {%- do return(filter ~ ' and ' ~ resequencer.is_from_cursor_on(lowest, cursor.type, rule.loaded_at, 'all')) -%}
{%- endmacro %}

{% macro _may_be_ahead(stored, cursor) -%}
    {#- Whether the newest run has stored a row above the cursor. -#}
    {%- do return(stored.highest_load is not none and stored.highest_load > cursor.load) -%}
{%- endmacro %}

{% macro _only_new_loads(groups) -%}
    {%- do return({'ranges': [], 'has_stored_above': false, 'new_rows': groups | sum('row_count')}) -%}
{%- endmacro %}

{% macro _history_of_rule(relation, rule, proof) -%}
    {%- set expressions = rule.sequence + rule.key_parts + rule.message_id + [rule.loaded_at] -%}
    {%- set is_possible = rule.lookback == 'all' and resequencer.can_be_queried(relation, expressions) -%}
    {%- do return(resequencer.history_of_input(relation, expressions, proof) if is_possible else none) -%}
{%- endmacro %}

{% macro _proof_of_rule(history, load, found) -%}
    {%- set proof = resequencer.new_proof(history, load, found.input_count - found.future_count) -%}
    {%- do return(proof and dict(proof, lowest=load if found.lowest is none else found.lowest, is_ahead=found.future_count > 0)) -%}
{%- endmacro %}

{% macro _scanned_loads(relation, rule, cursor, groups={}, filter='true') -%}
    {%- set identity = resequencer.identity_in_load(rule) -%}
    {%- do return(resequencer._checked_loads(resequencer.loads_of_input(relation, rule.loaded_at, cursor, identity, groups, filter))) -%}
{%- endmacro %}

{% macro _checked_loads(found) -%}
    {#- The loads_of_input, with their `future_count`. -#}
    {%- do exceptions.raise_compiler_error(resequencer.time_of_query_error()) if found.groups | selectattr('is_time_of_query') | list -%}
    {%- do return(dict(found, future_count=found.groups | sum('future_count'))) -%}
{%- endmacro %}
