macros:
  - name: hl7
    description: >
      SQL that extracts the value at an address of an HL7 v2 message, as text. Null if the value is missing or the text is not HL7. Use it
      in resequencer__columns and in queries.
    arguments:
      - name: address
        type: string
        description: >
          A segment and a field (MSH-13). It may add a component and subcomponent (PID-3.4.1), a repetition (PID-3(2).1), or an index among
          segments of the same name (OBX(2)-5). All count from 1. An invalid address stops the run.
      - name: message
        type: string
        description: SQL for the message's text; by default the record.
  - name: hl7_messages
    description: >
      SQL that splits a text into its HL7 v2 messages, as an array<string> in order. The text may be a batch file, several MLLP frames or
      one message. Use it with `lateral view explode`.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
  - name: fix
    description: SQL that extracts the first value of a tag from a FIX message, as text. Null if the tag is missing or empty.
    arguments:
      - name: tag
        type: integer
        description: The tag's number, such as 34.
      - name: message
        type: string
        description: SQL for the message's text; by default the record.
