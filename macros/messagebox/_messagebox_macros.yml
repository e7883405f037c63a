version: 2

macros:
  - name: body_type
    docs: {show: false}
    description: >
      SQL for the message type of the body part: the pipeline's expression, or the column message_type. It reads a message with its
      pipeline.
  - name: iso_time
    docs: {show: false}
    description: SQL for a timestamp as ISO 8601 in UTC, to the microsecond, whatever the session's time zone is.
    arguments:
      - name: timestamp
        type: string
        description: SQL for the timestamp.
  - name: message_pipeline
    docs: {show: false}
    description: SQL for the name of the first pipeline that accepts a message's entity, or null.
  - name: message_uid
    docs: {show: false}
    description: 'SQL for the uid of a message: by its file and place, by cursor and place, or by its message_id.'
    arguments:
      - name: of
        type: string
        description: A column prefix including its dot, such as messages. The default is no prefix.
      - name: file_path
        type: string
        description: 'SQL for its file; none: the column of that name.'
  - name: messagebox_uid
    docs: {show: false}
    description: 'SQL for the uid of a named MessageBox object: a version 5 UUID in the namespace of its kind.'
    arguments:
      - name: kind
        type: string
        description: "message, part, subscription, service, class, host, instance, property, batch or process."
      - name: name
        type: string
        description: SQL for the name, a text. Null gives null.
  - name: no_properties
    docs: {show: false}
    description: SQL for an empty map of texts.
  - name: part_uid
    docs: {show: false}
    description: SQL for the uid of a part of a message.
    arguments:
      - name: message_uid
        type: string
        description: SQL for the message's uid.
      - name: ordinal
        type: string
        description: SQL for which part it is, from 1.
  - name: routable_properties
    docs: {show: false}
    description: SQL for a map of the message's promoted properties that have a value.
  - name: system_properties_of_messages
    docs: {show: false}
    description: 'The system properties of every message, as {name: SQL for its text}.'
  - name: tried_expression
    docs: {show: false}
    description: SQL that evaluates a setting's expression over a message's columns as text. Null on a Spark error.
    arguments:
      - name: expression
        type: string
        description: "The expression."
  - name: xml_message_type
    description: 'SQL for the message type of an XML text: namespace#root, or root without a namespace. Null if the text is not XML.'
    arguments:
      - name: column
        type: string
        description: SQL for the text, such as body.
