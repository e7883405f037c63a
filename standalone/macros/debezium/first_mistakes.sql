{% macro check_debezium_input(spec, feed, previous_run) -%}
    {%- if resequencer.can_check_input(feed.relation, [feed.events.value] + feed.events.order_by) -%}
        {%- do resequencer._check_sample(feed.events, feed.has_own_deletes) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_sample(events, has_own_deletes) -%}
    {#- Decodes a sample of the table's events before the model is created. Only a suspicion or a wildcard causes a further query. -#}
    {%- set sample = resequencer._sample_of_events(events) -%}
    {%- if sample.get('fault') -%}
        {%- do exceptions.raise_compiler_error(sample.fault) -%}
    {%- endif -%}

    {%- if not sample.event_count -%}
        {%- set others = resequencer._tables_of_events(dict(events, tables=[]), 'limit 10000') -%}
        {%- if others -%}
            {%- do exceptions.raise_compiler_error(
                'No event matches table=' ~ events.tables ~ '. Fix: give one of ' ~ others[:20] | join(', ')
                ~ ', or build the model once its table has an event.'
            ) -%}
        {%- endif -%}
    {%- elif events.tables and not sample.names_table -%}
        {%- do resequencer.warn_of_input(
            'The events name no table, so all are read. Fix: leave out the argument table, and filter the input by topic in a view.'
        ) -%}
    {%- elif '*' in events.tables | join -%}
        {%- do log(model.name ~ ' reads these tables: ' ~ resequencer._tables_of_events(events) | join(', '), info=true) -%}
    {%- elif sample.is_snapshot and events.tables -%}
        {%- do resequencer._warn_of_partitions(events) -%}
    {%- endif -%}

    {%- if sample.get('names_table') and not sample.names_schema and '.' in events.tables | join -%}
        {%- do resequencer.warn_of_input(
            'The events name no schema, so table=' ~ events.tables ~ ' matches every schema. Fix: add schema or db to add.fields.'
        ) -%}
    {%- endif -%}
    {%- if 'offset' in events.order_by[:1] | join | lower and (events.tables[1:] or '*' in events.tables | join) -%}
        {%- do resequencer.warn_of_input('Offsets do not order the changes of several topics. Fix: begin order_by with a time.') -%}
    {%- endif -%}
    {%- if sample.get('lacks_deletes') and not has_own_deletes -%}
        {%- do exceptions.raise_compiler_error(
            "The flattened events carry no deletes, so deleted rows stay."
            ~ " Fix: set the transform's delete.tombstone.handling.mode to rewrite."
            ~ " If the table never loses a row, give deleted_when='false'."
        ) -%}
    {%- endif -%}
    {%- if sample.get('shares_key') -%}
        {%- do exceptions.raise_compiler_error(
            'Different rows of one snapshot share key=' ~ events.key ~ '. Fix: give all columns of the primary key.'
        ) -%}
    {%- endif -%}
    {%- for column in events.columns if sample.get('fields') -%}
        {%- do resequencer._check_column_sample(column, sample.columns[loop.index0], sample.fields, events) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _sample_of_events(events) -%}
    {%- set envelopes = resequencer.lateral_subquery(resequencer.debezium_envelopes(events.debezium_events, events) ~ ' limit 2000') -%}
    {%- set snapshot_key -%}
        {% if not events.order_by %}_dbz_log, {% endif %}_dbz_table, {{ resequencer.struct_of(resequencer.named_columns(events.key)) }}
    {%- endset -%}
    {%- set of_columns = [] -%}
    {%- for column in events.columns -%}{%- do of_columns.append(resequencer._sample_of_column(column)) -%}{%- endfor -%}
    {%- set query -%}
        select to_json(struct(
            count(*) as event_count,
            coalesce(min(_dbz_fault){% for name in events.key %}, min(if(
                {{ resequencer.quoted_name(name) }} is null and _dbz_op <> 't',
                {{ resequencer.sql_text(resequencer.unreadable_key_error(name)) }} || left(to_json(_dbz_fields), 1000), null
            )){% endfor %}) as fault,
            max(_dbz_table <> '') as names_table,
            max(contains(_dbz_table, '.')) as names_schema,
            min(_dbz_op = 'r') as is_snapshot,
            max(_dbz_lacks_deletes) and not max(_dbz_op = 'd') as lacks_deletes,
            size(collect_set(if(_dbz_op = 'r' and _dbz_log is not null,
                xxhash64({{ snapshot_key }}, string(_dbz_fields)), null)))
            > size(collect_set(if(_dbz_op = 'r' and _dbz_log is not null, xxhash64({{ snapshot_key }}), null))) as shares_key,
            array_distinct(flatten(collect_set(map_keys(_dbz_fields)))) as fields,
            array({{ of_columns | join(', ') }}) as columns
        ))
        from ({{ resequencer.decoded_events(
            envelopes, events, ['fault', 'op', 'fields', 'table', 'log', 'lacks_deletes', 'sent'], stops=false
        ) }})
    {%- endset -%}
    {%- do return(fromjson(run_query(query).rows[0][0])) -%}
{%- endmacro %}

{% macro _sample_of_column(column) -%}
    {%- set value, text = resequencer.quoted_name(column.name), '_dbz_sent[' ~ resequencer.sql_text(column.name) ~ ']' -%}
    struct(
        2 * count({{ value }}) < count({{ text }}) as is_unreadable,
        to_json(array(min(if({{ value }} is null, left(rtrim({{ text }}), 40), null)))) as example,
        {% if column.kind == 'timestamp' and not column.is_array -%}
        max(abs(unix_micros({{ value }}))) between 1 and {{ resequencer.microseconds_of_duration('120d') }}
        {%- elif column.kind == 'time' and not column.is_array -%}
        max({{ value }}) between '00:00:00.000001' and '00:01:26.4' and max(contains({{ value }}, '.'))
        {%- else %}false{% endif %} as is_too_early,
        {% if column.kind == 'timestamp' and not column.is_array -%}
        max(unix_micros({{ value }}) % 1000000 <> 0)
        {%- else %}false{% endif %} as has_fraction,
        {% if column.kind == 'binary' -%}
        min({{ text }} rlike '^[0-9a-f]*$') and sum(length({{ text }})) >= 8
        {%- else %}false{% endif %} as is_hex
    )
{%- endmacro %}

{% macro _check_column_sample(column, found, fields, events) -%}
    {%- set name, type = column.name, events.types[column.name] -%}
    {%- if name not in fields -%}
        {#- The column may have been added after the sample. -#}
        {%- if not resequencer._tables_of_events(events, 'where map_contains_key(_fields, ' ~ resequencer.sql_text(name) ~ ') limit 1') -%}
            {%- set others = fields | reject('in', events.types) | list -%}
            {%- do exceptions.raise_compiler_error(
                'The column ' ~ name ~ ' is in no event. Fix: check its spelling and case, or declare it once an event has it.'
                ~ ' The events also have ' ~ others[:20] ~ '.'
            ) -%}
        {%- endif -%}
    {%- elif found.is_unreadable -%}
        {%- set setting = {
            'decimal': 'decimal.handling.mode', 'binary': 'binary.handling.mode',
            'time': 'connector.class', 'timestamp': 'time.precision.mode',
        } -%}
        {%- do exceptions.raise_compiler_error(
            'Most values of ' ~ name ~ ' cannot be read as ' ~ type ~ ', such as ' ~ found.example[1:-1]
            ~ ". Fix: give the database's exact type"
            ~ (', or pass ' ~ setting[column.kind] ~ ' in connector.' if column.kind in setting else '.')
        ) -%}
    {%- elif found.get('is_too_early') -%}
        {#- Real times of early 1970 are placeholders, and have no fraction of a second. -#}
        {%- do (exceptions.raise_compiler_error if found.get('has_fraction') else resequencer.warn_of_input)(
            'All times of ' ~ name ~ ' fall into ' ~ ('early 1970' if column.kind == 'timestamp' else 'the first two minutes of the day')
            ~ ". Fix: give the database's exact type, such as " ~ column.kind ~ '(3),'
            ~ " or pass connector={'time.precision.mode': 'connect'}."
        ) -%}
    {%- elif found.get('is_hex') and events.settings['binary.handling.mode'] != 'hex' -%}
        {%- do resequencer.warn_of_input(
            'All values of ' ~ name ~ " look like hex. Fix: pass connector={'binary.handling.mode': 'hex'}."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _warn_of_partitions(events) -%}
    {#- PostgreSQL sends the changes of a partitioned table under the names of its partitions. -#}
    {%- set has_columns = 'where size(array_except(array(' ~ resequencer.text_literals(events.types) ~ '), map_keys(_fields))) = 0 and not '
        ~ resequencer.matches_table('_table', events.tables) ~ ' limit 1' -%}
    {%- set wildcard = events.tables[0] ~ '_*' -%}
    {%- set partitions = resequencer._tables_of_events(dict(events, tables=[wildcard]), has_columns) -%}
    {%- if partitions and not resequencer._tables_of_events(events, "where _op <> 'r' limit 1") -%}
        {%- do resequencer.warn_of_input(
            events.tables[0] ~ ' has only a snapshot, and ' ~ partitions[0] ~ ' has its columns. Fix: if that is a partition, pass table='
            ~ (events.tables + [wildcard]) ~ '.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _tables_of_events(events, clauses='') -%}
    {%- set query -%}
        select to_json(sort_array(collect_set(_table)))
        from (select _table from ({{ resequencer.debezium_envelopes(events.debezium_events, events) }}) {{ clauses }})
    {%- endset -%}
    {%- do return(fromjson(run_query(query).rows[0][0])) -%}
{%- endmacro %}
