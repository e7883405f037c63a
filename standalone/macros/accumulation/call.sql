{% macro checked_accumulation(relation, sequence, initial, step, store, prefix) -%}
    {#-
        The arguments of accumulate. With `store`, it also sets the model's config. It adds these entries:
          definition  the hash_of_accumulation
          reads       for each entry of the step, the fields that it reads of `row`, `previous` and `state`. None stands for all
    -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set sequence = resequencer.list_argument('sequence', sequence) -%}
    {%- do resequencer._check_entries('initial', initial, "{'stock': 'bigint(0)'}") -%}
    {%- do resequencer._check_entries('step', step, "{'stock': 'previous.stock + row.change'}") -%}
    {%- do resequencer.check_argument(
        initial | sort == step | sort, 'step', step, 'a mapping with the same names as initial: ' ~ initial | join(', ')
    ) -%}

    {%- set reads = {} -%}
    {%- for name, sql in step.items() -%}
        {%- do resequencer.check_argument(
            not resequencer._fields_read(initial[name]).values() | map('select') | map('list') | select | list,
            'initial of ' ~ name, initial[name], "a constant. To start from the first row, give a null with a type, and use nvl in the step"
        ) -%}
        {%- set read = resequencer._fields_read(sql) -%}
        {%- do resequencer.check_fields(name, 'previous', read, step, 'previous has only the entries of the state, which are') -%}
        {%- do resequencer.check_fields(name, 'state', read, reads, 'state has only the entries above, which are') -%}
        {%- do reads.update({name: read}) -%}
    {%- endfor -%}

    {%- set arguments = {'sequence': sequence, 'initial': initial, 'step': step, 'prefix': prefix} -%}
    {%- do resequencer._configure_accumulation(store, arguments) if store is not none -%}
    {%- do return(dict(arguments, store=store, reads=reads, definition=resequencer.hash_of_accumulation(sequence, initial, step))) -%}
{%- endmacro %}

{% macro check_fields(entry, struct, read, names, listing) -%}
    {%- for field in read[struct] if field and field | lower not in names | map('lower') -%}
        {%- do exceptions.raise_compiler_error(
            'The step of ' ~ entry ~ ' reads ' ~ struct ~ '.' ~ field ~ ', which does not exist. '
            ~ listing ~ ': ' ~ (names | join(', ') or 'none') ~ '.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_entries(argument, entries, example) -%}
    {%- do resequencer.check_argument(entries is mapping and entries, argument, entries, 'a mapping such as ' ~ example) -%}
    {%- for name, sql in entries.items() -%}
        {%- set earlier = (entries | list)[:loop.index0] | map('lower') | list -%}
        {%- do resequencer.check_argument(
            name is string and modules.re.fullmatch('[A-Za-z]\\w*', name) and name | lower not in earlier,
            argument, entries, 'a mapping whose names begin with a letter, have no blank, and differ in more than their case'
        ) -%}
        {%- set what = argument ~ ' of ' ~ name -%}
        {%- do resequencer.check_argument(
            sql is string and resequencer.checked_sql(sql, "''"), what, sql, 'one SQL expression, in quotes'
        ) -%}
        {%- do resequencer._check_functions(what, sql) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_functions(what, sql) -%}
    {#- A step is computed twice for most rows, and its result must not depend on the run. -#}
    {%- set varying = 'select|(rand\\w*|uuid|uniform|shuffle|now|curdate) [(]|unix_timestamp [(] [)]'
        ~ '|localtimestamp|current_(date|time|timestamp)' -%}
    {%- set words = resequencer.sql_tokens(sql) | map('lower') | list -%}
    {%- for pattern, wanted in {
        varying: 'the same in each run, so without a subquery, the current time or a random value',
        '(over|sum|avg|count|min|max) [(]': 'SQL over one row, such as previous.total + row.amount, and no aggregate or window',
    }.items() -%}
        {%- for at in range(words | length) if modules.re.match('(' ~ pattern ~ ')( |$)', words[at:at + 3] | join(' ')) -%}
            {%- do resequencer.check_argument(false, what, sql, wanted) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _fields_read(sql) -%}
    {%- set read = {'row': [], 'previous': [], 'state': []} -%}
    {%- for token in resequencer.sql_tokens(sql) if not modules.re.match('([rRxX]?[\'"]|[.])', token) -%}
        {%- set names = modules.re.findall('(?:`[^`]*`)+|\\w+', token) + ['', ''] -%}
        {%- set struct, field = names[0] | trim('`') | lower, modules.re.sub('`(`?)', '\\1', names[1]) -%}
        {%- do read[struct].append(field or none) if struct in read -%}
    {%- endfor -%}
    {%- do return(read) -%}
{%- endmacro %}

{% macro _configure_accumulation(store, arguments) -%}
    {#- A run only adds rows. Iceberg notices a concurrent run only in a merge, so it gets a key that never matches. -#}
    {%- set names = resequencer.consumer_names(arguments.prefix) -%}
    {%- set layout = {'incremental_strategy': 'append', 'unique_key': none} if store == 'delta' else {} -%}
    {%- set cursors = [names.settled_run, names.state_run] -%}
    {%- do resequencer.configure_store(store, names.state_run, dict(layout, **resequencer.statistics_config(store, cursors))) -%}
    {%- if resequencer.is_parsing_model() -%}
        {#- The hook reads the arguments, and state:modified compares them. -#}
        {%- do resequencer.configure_meta({'resequencer_accumulation': arguments}) -%}
        {%- do config(post_hook=['{{ resequencer.keep_states_quick() }}']) -%}
    {%- endif -%}
{%- endmacro %}
