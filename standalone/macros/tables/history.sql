{#- What a Delta table's log says about its changes. A `mark` names one commit: its version, and a hash of its time. -#}

{% macro format_of_table(table) -%}
    {%- set providers = run_query('describe table extended ' ~ table).rows | selectattr(0, 'eq', 'Provider') | map(attribute=1) | list -%}
    {%- do return((providers or ['']) | last | lower) -%}
{%- endmacro %}

{% macro newest_commits(table, count) -%}
    {#-
        The newest commits of a Delta table, from the newest one down. Each has its `mark`, its `operation`, and its `effect` on the rows:
        none, 'append' or 'change'. Each adapter gives a map in another form, so the parameters and the metrics are one text, `details`.
    -#}
    {%- set commits = [] -%}
    {%- for row in run_query('describe history ' ~ table ~ ' limit ' ~ count).rows -%}
        {%- set details = row['operationParameters'] ~ ' ' ~ row['operationMetrics'] -%}
        {%- do commits.append({
            'mark': [row['version'] | int, resequencer.definition_hash(row['timestamp'] | string)],
            'operation': row['operation'],
            'effect': resequencer._effect_of_commit(row['operation'], details),
            'details': details,
        }) -%}
    {%- endfor -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro commits_since(table, mark, expected_count) -%}
    {#-
        The table's newest `mark`, and the `commits` after the given one that have an effect.
        Those are none if the log lacks that commit, as when the table was dropped and created again.
    -#}
    {%- set commits = resequencer.newest_commits(table, expected_count + 1 if mark else 1) -%}
    {%- if mark and commits[-1].mark[0] > mark[0] -%}
        {%- set commits = resequencer.newest_commits(table, commits[0].mark[0] - mark[0] + expected_count) -%}
    {%- endif -%}
    {%- set marks = commits | map(attribute='mark') | list -%}
    {%- do return({
        'mark': (marks or [none])[0],
        'commits': commits[:marks.index(mark)] | selectattr('effect') | list if mark in marks else none,
    }) -%}
{%- endmacro %}

{% macro metric_of_commit(details, name) -%}
    {%- do return((modules.re.findall('\\b' ~ name ~ '\\W+([0-9]+)', details) | map('int') | list or [none])[-1]) -%}
{%- endmacro %}

{% macro _effect_of_commit(operation, details) -%}
    {#- An unknown operation counts as a change. -#}
    {%- set keeps_rows = 'OPTIMIZE|REORG|VACUUM (START|END)|(UN)?SET TBLPROPERTIES|(ADD|DROP) CONSTRAINT|ADD COLUMNS|CHANGE COLUMN'
        ~ '|UPGRADE PROTOCOL|CLUSTER BY|COMPUTE STATS' -%}
    {%- set mode = modules.re.findall('\\b(?:mode|outputMode)\\W+(\\w+)', details) | unique | list -%}
    {%- set merged = [] -%}
    {%- for kind in ['Updated', 'Deleted', 'Inserted'] -%}
        {%- do merged.append(resequencer.metric_of_commit(details, 'numTargetRows' ~ kind)) -%}
    {%- endfor -%}

    {%- set is_empty = (operation == 'MERGE' and merged == [0, 0, 0])
        or (operation == 'WRITE' and mode == ['Append'] and resequencer.metric_of_commit(details, 'numFiles') == 0) -%}
    {%- if modules.re.fullmatch(keeps_rows, operation or '') or is_empty -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set is_append = (operation in ['WRITE', 'STREAMING UPDATE'] and mode == ['Append']) or operation == 'COPY INTO'
        or (operation == 'MERGE' and merged[:2] == [0, 0]) -%}
    {%- do return('append' if is_append else 'change') -%}
{%- endmacro %}
