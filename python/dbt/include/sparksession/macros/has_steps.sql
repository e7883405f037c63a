{#-
  Whether the adapter may rewrite the steps of a model (steps.py). It knows SQL as this package writes it: aliases with `as`, no
  joins by a comma, names of steps without quotes. So other models stay as they are, unless one of their steps asks for it.
-#}
{%- macro has_steps(query) -%}
  {%- do return('resequencer__' in model.name or '-- computed once' in query or '-- planned once' in query) -%}
{%- endmacro -%}
