{#-
    A `proof` lets a run show that the input's old rows are as they were, without reading them. The run before it has stored these entries:
      plan    a hash of the query plan that gives the input's loads and identities
      marks   the newest commit of each table in that plan (tables/history.sql)
      load    the newest load
      rows    the number of rows up to that load, or without a load
    The plan must treat each row alone. If the tables have only gained rows, the input has then only gained rows, too.
    So the old rows are as they were if their number is the same.
-#}

{% macro history_of_input(relation, expressions, proof) -%}
    {#-
        The input's `plan` and `marks`, or none if it allows no proof. It also says what has happened since the given proof:
        the input `has_only_gained` rows, or it even `is_the_same`.
        Call this before any query that counts the input. A commit in between is then checked by the next run.
    -#}
    {%- set plan = resequencer._plan_of_input(relation, expressions) -%}
    {%- if not plan -%}{%- do return(none) -%}{%- endif -%}
    {%- set is_same_plan, marks, effects = proof and proof.plan == plan.hash, [], [] -%}
    {%- for table in plan.tables -%}
        {%- set since = resequencer.commits_since(table, proof.marks[loop.index0] if is_same_plan else none, 4) -%}
        {%- do marks.append(since.mark) -%}
        {%- do effects.extend(['change'] if since.commits is none else since.commits | map(attribute='effect') | list) -%}
    {%- endfor -%}
    {%- do return({'plan': plan.hash, 'marks': marks, 'has_only_gained': 'change' not in effects, 'is_the_same': not effects}) -%}
{%- endmacro %}

{% macro loads_since_proof(relation, loaded_at, cursor, identity, proof, groups={}) -%}
    {#- The loads_of_input above the proof's load. `late_count` is the number of rows that have landed up to that load, or without one. -#}
    {%- set above = resequencer.comparable_load(loaded_at, cursor.type) ~ ' > ' ~ resequencer.load_literal(proof.load, cursor.type) -%}
    {%- set found = resequencer.loads_of_input(relation, loaded_at, cursor, identity, groups, above, counts_input=true) -%}
    {%- do return(dict(found, late_count=found.input_count - found.groups | sum('row_count') - proof.rows)) -%}
{%- endmacro %}

{% macro new_proof(history, load, rows) -%}
    {%- do return({'plan': history.plan, 'marks': history.marks, 'load': load, 'rows': rows} if history and load is not none else none) -%}
{%- endmacro %}

{% macro _plan_of_input(relation, expressions) -%}
    {#-
        The `hash` of Spark's optimized plan for these expressions, and its `tables`. It is none unless each step treats each row alone.
        That plan shows the views at any depth, and has the current time and all variables as constants.
    -#}
    {%- set query = 'explain extended select current_timezone(), ' ~ expressions | join(', ') ~ ' from ' ~ relation -%}
    {%- set explained = run_query(query).rows | map(attribute=0) | join('\n') -%}
    {%- set optimized = modules.re.findall('(?s)== Optimized Logical Plan ==\n(.*?)\\s*== Physical Plan ==', explained) | join -%}
    {%- set may_vary = '(?i)\\b(randn?|randstr|uniform|uuid|shuffle|monotonically_increasing_id|spark_partition_id|input_file_\\w+'
        ~ '|(try_)?reflect|java_method)[(]|udf\\w*[#:(]|\\b(_metadata|subquery|exists|list)#| more fields?\\b' -%}

    {%- set steps, tables = [], [] -%}
    {%- for line in optimized.split('\n') -%}
        {%- set step = modules.re.sub('^[ :+-]*', '', line) -%}
        {%- set table = modules.re.findall('^Relation ([\\w-]+(?:[.][\\w-]+){1,2})\\[.*\\] parquet$', step) -%}
        {%- if not table and (not modules.re.match('(Project|Filter|Union|Generate) ', step) or modules.re.search(may_vary, step)) -%}
            {%- do return(none) -%}
        {%- endif -%}
        {%- do tables.extend(table) -%}
        {%- do steps.append([line.index(step), table or modules.re.sub('(?<=[\\w)`])#[0-9]+', '#', step)]) -%}
    {%- endfor -%}

    {%- if resequencer._may_travel_in_time(relation, explained) -%}{%- do return(none) -%}{%- endif -%}

    {%- set quoted = [] -%}
    {%- for table in tables | unique -%}
        {%- do quoted.append('`' ~ table.replace('.', '`.`') ~ '`') -%}
        {%- if not resequencer._may_read_history(table, relation) or resequencer.format_of_table(quoted[-1]) != 'delta' -%}
            {%- do return(none) -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Only the analyzed plan shows an edit of the view's other columns, which pending rows must follow. -#}
    {%- set analyzed = modules.re.findall('(?s)== Analyzed Logical Plan ==(.*?)== Optimized', explained) | join -%}
    {%- set selects = modules.re.findall('Project .*', modules.re.sub('#[0-9]+', '#', analyzed)) -%}
    {%- do return({'hash': resequencer.definition_hash(steps, selects), 'tables': quoted}) -%}
{%- endmacro %}

{% macro _may_travel_in_time(relation, explained) -%}
    {#- A plan does not show which version of a table it reads. So this looks at the text of each view in the plan. -#}
    {%- set texts = [relation] -%}
    {%- for view in modules.re.findall('\\bView [(]((?:`[^`]+`[.]?)+),', explained) | unique -%}
        {%- if not resequencer._may_read_history(view.replace('`', ''), relation) -%}{%- do return(true) -%}{%- endif -%}
        {%- do texts.extend(run_query('describe table extended ' ~ view).rows | selectattr(0, 'eq', 'View Text') | map(attribute=1)) -%}
    {%- endfor -%}
    {%- do return(modules.re.search('(?i)(version|time|timestamp)\\s*as\\s*of\\b', texts | join(' ')) is not none) -%}
{%- endmacro %}

{% macro _may_read_history(table, relation) -%}
    {#- On Databricks, a user may be allowed to read a view but not its tables. So only the input and dbt's own nodes are asked. -#}
    {%- if not resequencer.is_on_databricks() -%}{%- do return(true) -%}{%- endif -%}
    {%- set nodes = graph.sources.values() | list + graph.nodes.values() | list -%}
    {%- for name in [relation | string] + nodes | map(attribute='relation_name') | select | list -%}
        {%- if ('.' ~ table | lower).endswith('.' ~ name.replace('`', '') | lower) -%}{%- do return(true) -%}{%- endif -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}
