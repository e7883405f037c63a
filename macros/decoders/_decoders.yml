macros:
  - name: xml
    description: >
      SQL that extracts the first match of an XPath from an XML document, as text. Null if there is no match or the text is not XML. Use it
      in resequencer__columns and in queries.
    arguments:
      - name: path
        type: string
        description: The XPath, without prefixes. A name matches elements of any namespace. An invalid path stops the run.
      - name: document
        type: string
        description: SQL for the document's text; by default the record.
  - name: xml_message_type
    description: 'SQL for the message type of an XML text: namespace#root, or root without a namespace. Null if the text is not XML.'
    arguments:
      - name: column
        type: string
        description: SQL for the text, such as body.
  - name: cloud_event
    description: >
      SQL that extracts an attribute, the data or the properties of a CloudEvent, as text. Null if the value is missing or the text is not
      an event. Use it in resequencer__columns and in queries.
    arguments:
      - name: attribute
        type: string
        description: "An attribute or extension (id, source, sequence), data, or properties (all attributes, as a JSON object)."
      - name: event
        type: string
        description: SQL for the event as JSON, or for its data in binary mode. The default is the record.
      - name: headers
        type: string
        description: SQL for the message's headers, an array of {key, value}. Without it, events are read in structured mode.
  - name: service_bus
    description: >
      SQL that extracts a property from an Azure Service Bus message in JSON, as text. Null if the value is missing or the text is not a
      JSON object. Use it in resequencer__columns and in queries.
    arguments:
      - name: name
        type: string
        description: >
          A system property (SequenceNumber or sys.SequenceNumber), a user property (region or user.region), body, or properties (all user
          properties as a JSON object). System properties take precedence.
      - name: message
        type: string
        description: SQL for the message's JSON; by default the record.
  - name: jms
    description: >
      SQL that extracts a header, a property or the body from a JMS message in JSON, as text. Null if the value is missing or the text is
      not a JSON object. Use it in resequencer__columns and in queries.
    arguments:
      - name: name
        type: string
        description: >
          A header (JMSMessageID), a JMS property (JMSXGroupSeq), an application property, body, or properties (all properties as a JSON
          object).
      - name: message
        type: string
        description: SQL for the message's JSON; by default the record.
  - name: json_messages
    description: >
      SQL that splits a JSON array into its elements, as an array<string> in order. Any other text gives one element. Use it with `lateral
      view explode`.
    arguments:
      - name: text
        type: string
        description: SQL for the text.
