{% macro xml(path, document='_raw') -%}
    {#-
        SQL for the first match of an XPath in an XML document, as a string. Null if nothing matches, or the text does not begin like XML.
        A document that the parser refuses is an error, which makes its record undecodable.
        Names match regardless of prefix and namespace. The prolog is skipped, so a DOCTYPE can neither fetch anything nor expand entities.
    -#}
    {%- do _check_xpath(path) -%}
    {#- Java's parser logs every unreadable text to stderr, so texts without a closed root are not passed to it. -#}
    {%- set has_end = "(contains(_xml, concat('</', regexp_extract(_xml, '^<([^\\\\s/>]++)', 1))) or _xml rlike '^<[^<]*+(?<=/>)')" -%}
    {%- set found -%}
        case
            when _xml rlike '^<[^!?\\s/>]' and {{ has_end }} then nullif(xpath_string(_xml, {{ sql_text(path) }}), '')
            when startswith(_xml, '<') then raise_error('The XML document has no whole root element.')
        end
    {%- endset -%}
    {%- do return(with_value('_xml', 'regexp_replace(' ~ document ~ ', ' ~ sql_text(_xml_prolog_pattern()) ~ ", '')", found)) -%}
{%- endmacro %}

{% macro xml_message_type(column) -%}
    {#-
        SQL for the message type of an XML text: namespace#root, or root without a namespace. Null if the text is not XML. Spark's own xpath
        would stop the run on such a text, and ignores namespaces. A pattern finds the root tag after any byte order mark, declaration,
        instructions, comments and DOCTYPE, and then the namespace in that tag. All quantifiers are possessive, so no pattern recurses or
        backtracks.
    -#}
    {%- set name = '[\\p{L}_][\\p{L}\\p{M}\\p{N}_.\\u00b7-]*+' -%}
    {%- set quoted = '(?:"[^"<]*+"|\'[^\'<]*+\')' -%}
    {%- set attribute = '\\s++' ~ name ~ '(?::' ~ name ~ ')?+\\s*+=\\s*+' ~ quoted -%}
    {%- set tag = _xml_prolog_pattern() ~ '(<' ~ name ~ '(?::' ~ name ~ ')?+(?:' ~ attribute ~ ')*+\\s*+/?+>)' -%}
    {#- A tag has a prefix that it declares, a default namespace, or no namespace. Any other tag has an undeclared prefix. -#}
    {%- set value = '(?:"([^"]++)"|\'([^\']++)\')' -%}
    {%- set prefixed = '(?s)\\A<(' ~ name ~ '):(' ~ name ~ ')(?:(?!\\s++xmlns:\\1\\s*+=)' ~ attribute ~ ')*+\\s++xmlns:\\1\\s*+=\\s*+'
        ~ value ~ '.*+\\z' -%}
    {%- set by_default = '(?s)\\A<(' ~ name ~ ')(?!:)(?:(?!\\s++xmlns\\s*+=)' ~ attribute ~ ')*+\\s++xmlns\\s*+=\\s*+' ~ value
        ~ '.*+\\z' -%}
    {%- set plain = '(?s)\\A<(' ~ name ~ ')(?!:).*+\\z' -%}
    {%- set found = namespace(sql='regexp_extract(' ~ column ~ ', ' ~ sql_text(tag) ~ ', 1)') -%}
    {%- for pattern, put in [(prefixed, '$3$4#$2'), (by_default, '$2$3#$1'), (plain, '$1'), ('(?s)\\A<.*+\\z', '')] -%}
        {%- set found.sql = 'regexp_replace(' ~ found.sql ~ ', ' ~ sql_text(pattern) ~ ", '" ~ put ~ "')" -%}
    {%- endfor -%}
    {%- for name, character in [('lt', "'<'"), ('gt', "'>'"), ('quot', "'\"'"), ('apos', 'char(39)'), ('amp', "'&'")] -%}
        {%- set found.sql = 'replace(' ~ found.sql ~ ", '&" ~ name ~ ";', " ~ character ~ ')' -%}
    {%- endfor -%}
    {%- do return('nullif(' ~ found.sql ~ ", '')") -%}
{%- endmacro %}

{% macro _check_xpath(path) -%}
    {#-
        Stops the run if a path is not a valid XPath, or has a namespace prefix. For an invalid path, Spark would report an error for every
        document.
    -#}
    {%- set remedy = 'use a path such as xml(\'/Order/Header/@number\'),'
        ' xml(\'/Order/Party[@role="buyer"]/Id\') or xml(\'//Line[2]/Sku\')' -%}
    {%- if path is not string or not path.strip() -%}
        {%- do setting_error('xml(' ~ path | tojson ~ ')', 'is not a path', remedy) -%}
    {%- endif -%}
    {%- if modules.re.search('(?<!:):(?!:)', modules.re.sub('"[^"]*"|\'[^\']*\'', '', path)) -%}
        {%- do setting_error(
            'xml(' ~ path | tojson ~ ')', 'has a namespace prefix', remedy ~ '. A name without a prefix matches elements with any prefix'
        ) -%}
    {%- endif -%}
    {%- if execute and not cached('xpath', _is_xpath, [path]) -%}
        {%- do setting_error('xml(' ~ path | tojson ~ ')', 'is not an XPath that Spark can read', remedy) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _is_xpath(path) -%}
    {#- Whether Spark can evaluate an XPath, tested on a document with one element. -#}
    {%- do return(
        run_query('select ' ~ expression_fails("xpath_string('<a/>', " ~ sql_text(path) ~ ')')).rows[0][0] | string | lower == 'false'
    ) -%}
{%- endmacro %}

{% macro _xml_prolog_pattern() -%}
    {#-
        The Java pattern for everything before the root of an XML document: a byte order mark, the declaration, instructions, comments and a
        DOCTYPE. All quantifiers are possessive, so it never recurses or backtracks.
    -#}
    {%- set comment = '<!--(?:[^-]++|-(?!->))*+-->' -%}
    {%- set instruction = '<\\?(?:[^?]++|\\?(?!>))*+\\?>' -%}
    {%- set text = '"[^"]*+"|\'[^\']*+\'' -%}
    {%- set subset = '\\[(?:' ~ comment ~ '|' ~ instruction ~ '|' ~ text ~ '|[^\\]"\'<]|<(?!!--|\\?))*+\\]' -%}
    {%- set doctype = '<!DOCTYPE(?:' ~ text ~ '|[^\\[>"\'<])*+(?:' ~ subset ~ '\\s*+)?+>' -%}
    {%- do return('\\A\\ufeff?+(?:\\s++|' ~ comment ~ '|' ~ instruction ~ '|' ~ doctype ~ ')*+') -%}
{%- endmacro %}
