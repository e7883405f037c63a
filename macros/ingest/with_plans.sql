{% macro with_plans(landing, files, manifest=none, clock_us=0) -%}
    {#-
        The files to load now, each with its reader. Without Python, and for large remote files, the reader is always SQL.
          reader  sql, python, or nobody if a changed file has no new record
          plan    the result of Python's survey (python/resequencer/reading/survey.py), or an empty mapping
          view    the temporary view with the records that Python reads
    -#}
    {%- set surveyed, kept, told = [], [], {} -%}
    {%- set now_us = modules.datetime.datetime.now().timestamp() * 10 ** 6 -%}
    {%- for file in files -%}
        {%- set before = fromjson(file.known.state) if file.known and file.known.get('state') else none -%}
        {#- A fixed clock before the file's time would never get an hour past it. -#}
        {%- set age_us = (clock_us if clock_us >= file.modified_us | int else now_us) - file.modified_us | int -%}
        {%- set may_wait = age_us < 3600 * 10 ** 6 -%}
        {%- set is_surveyed = has_python() and (file.place.folder.scheme == 'file' or file.size | int <= 128 * 1024 * 1024) -%}
        {%- if file.known and not before -%}
            {%- do kept.append(dict(file, reader='nobody', plan={})) -%}
            {%- do told.setdefault('moved_unchecked', []).append(file.path) -%}
        {%- elif before and not file.known.is_moved and (not is_surveyed or (file.known.is_same and may_wait)) -%}
            {%- do told.setdefault('waiting' if is_surveyed else 'changed', []).append(file.path) -%}
        {%- elif is_surveyed -%}
            {%- do surveyed.append(dict(file, before=_with_stored_count(landing, manifest, file, before), may_wait=may_wait)) -%}
        {%- else -%}
            {%- do kept.append(dict(file, reader='sql', plan={})) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set reader = reader_settings(landing) if surveyed else none -%}
    {%- set plans = adapter.survey_files(reader, surveyed, _file_contents(landing, surveyed, skips_faulty=true)) if surveyed else {} -%}
    {%- set by_schema = {} -%}
    {%- for file in surveyed -%}
        {%- set plan = plans.get(file.path) -%}
        {%- if plan is none -%}
            {%- do told.setdefault('unavailable', []).append(file.path) -%}
        {%- elif file.known and file.known.is_same and plan.reader == 'nobody' and plan.state.waits -%}
            {%- do told.setdefault('truncated', []).append(file.path) -%}
        {%- else -%}
            {%- do file.update({'reader': plan.reader, 'plan': plan}) -%}
            {%- do kept.append(file) -%}
            {%- set is_moved = file.known and file.known.is_moved -%}
            {%- do by_schema.setdefault(plan.schema, []).append(file) if plan.reader == 'python' -%}
            {%- do told.setdefault('waiting', []).append(file.path) if plan.state.waits -%}
            {%- do told.setdefault('replaced', []).append(file.path) if plan.is_replaced and not is_moved -%}
            {%- do told.setdefault('moved', []).append(file.path) if is_moved and not plan.is_replaced -%}
            {%- do told.setdefault('continued', []).append(file.path) if plan.is_continued -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if kept | selectattr('reader', 'eq', 'sql') | list | length < files | length -%}
        {%- do files[0].place.update({'has_others': true}) -%}
    {%- endif -%}
    {%- for group in by_schema.values() -%}
        {%- set view = 'records_' ~ loop.index ~ '_of_' ~ landing.setting -%}
        {%- do adapter.read_files(view, reader, group, _file_contents(landing, group)) -%}
        {%- for file in group -%}{%- do file.update({'view': view}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- for reason, paths in told.items() -%}{%- do _warn_of_unread_files(landing, reason, paths) -%}{%- endfor -%}
    {%- do return(kept | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}
