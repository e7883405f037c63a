macros:
  - name: hl7
    description: "SQL of what stands at an address of an HL7 v2 message, as text; null where nothing stands there, and of what is no HL7. For resequencer__columns and for queries."
    arguments:
      - name: address
        type: string
        description: "A segment and a field (MSH-13), perhaps with a component and a subcomponent (PID-3.4.1), a repetition (PID-3(2).1), or the place of the segment among those of its name (OBX(2)-5). All count from 1. A stop with an error where it is none."
      - name: message
        type: string
        description: "SQL of the message's text; by default the record."
  - name: hl7_address
    docs: {show: false}
    description: "The parts of an address of HL7 v2, as {segment, number, field, repetition, component, subcomponent}; none where the address does not name one."
    arguments:
      - name: address
        type: string
        description: "The address."
  - name: hl7_messages
    description: "SQL of the HL7 v2 messages in a text, an array<string> in their order: of a batch file, of several frames of MLLP, or of one message. For `lateral view explode`."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: hl7_segments
    docs: {show: false}
    description: "SQL of the segments of an HL7 v2 message, an array<string>."
    arguments:
      - name: message
        type: string
        description: "SQL of the message's text."
  - name: hl7_unescaped
    docs: {show: false}
    description: "SQL of a value of HL7 v2 without its escape sequences; as it is where it has separators in it."
  - name: xml
    description: "SQL of what an XPath finds first in an XML document, as text; null where it finds nothing, and of what is no XML. For resequencer__columns and for queries."
    arguments:
      - name: path
        type: string
        description: "The XPath, without prefixes: a name finds elements of any namespace. A stop with an error where Spark cannot read it."
      - name: document
        type: string
        description: "SQL of the document's text; by default the record."
  - name: check_xpath
    docs: {show: false}
    description: "Stops the run over a path that is no XPath, or names a prefix."
    arguments:
      - name: path
        type: string
        description: "The XPath."
  - name: _is_xpath
    docs: {show: false}
    description: "Whether Spark can read a path as XPath."
    arguments:
      - name: path
        type: string
        description: "The XPath."
  - name: xml_prolog_pattern
    docs: {show: false}
    description: "The pattern, of Java, of what stands before the root of an XML document, a DOCTYPE included."
  - name: cloud_event
    description: "SQL of an attribute of a CloudEvent, its data or its properties, as text; null where it is missing, and of what is no event. For resequencer__columns and for queries."
    arguments:
      - name: attribute
        type: string
        description: "An attribute or extension (id, source, sequence), data, or properties (all attributes, as a JSON object)."
      - name: event
        type: string
        description: "SQL of the event as JSON, in binary mode of its data; by default the record."
      - name: headers
        type: string
        description: "SQL of the headers of the message, an array of {key, value}; by default events are in structured mode."
  - name: cloud_event_headers
    docs: {show: false}
    description: "SQL of the attributes of a CloudEvent that stand in the headers of its message, an array of {name, value}."
    arguments:
      - name: headers
        type: string
        description: "SQL of the headers, an array of {key, value}."
  - name: service_bus
    description: "SQL of a property of an Azure Service Bus message that stands as JSON, as text; null where it is missing, and of what is no JSON object. For resequencer__columns and for queries."
    arguments:
      - name: name
        type: string
        description: "A property of the message (SequenceNumber, or sys.SequenceNumber), else of its user (region, or user.region); body; or properties (all of its user, as a JSON object)."
      - name: message
        type: string
        description: "SQL of the message's JSON; by default the record."
  - name: _scoped_name
    docs: {show: false}
    description: "The scope (sys, user or '') and the name of a property of a Service Bus message, in a list."
    arguments:
      - name: name
        type: string
        description: "The name as it is written."
  - name: jms
    description: "SQL of a header, a property or the body of a JMS message that stands as JSON, as text; null where it is missing, and of what is no JSON object. For resequencer__columns and for queries."
    arguments:
      - name: name
        type: string
        description: "A header (JMSMessageID), a property that JMS defines (JMSXGroupSeq) or the application's; body; or properties (all of them, as a JSON object)."
      - name: message
        type: string
        description: "SQL of the message's JSON; by default the record."
  - name: json_messages
    description: "SQL of the elements of a JSON array, an array<string> in their order; a text that is no array is the only one. For `lateral view explode`."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: json_texts
    docs: {show: false}
    description: "SQL of a text that is made of the fields of a JSON object, with numbers as they were sent; null where a text is not exactly one object."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
      - name: result
        type: string
        description: "SQL of what is made of them, over `_json`, a map<string,string>."
  - name: json_is_marked
    docs: {show: false}
    description: "SQL of whether the numbers of the JSON text `_text` can be marked."
  - name: json_marked
    docs: {show: false}
    description: "SQL of a JSON text with its numbers marked, where `_is_marked`."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: as_sent
    docs: {show: false}
    description: "SQL of a text out of a marked JSON text, without the marks."
    arguments:
      - name: value
        type: string
        description: "SQL of the text."
  - name: message_field
    docs: {show: false}
    description: "SQL of the first field of a JSON object that has one of several names, in the object itself or in an object in one of its fields; over `_json`."
    arguments:
      - name: names
        type: list[string]
        description: "The names, in small letters, without _ and -."
      - name: places
        type: list[string]
        description: "Names of the fields that are looked into, likewise; by default none is."
  - name: message_maps
    docs: {show: false}
    description: "SQL of the objects in fields of a JSON object, an array<map<string,string>>; over `_json`."
    arguments:
      - name: places
        type: list[string]
        description: "Names of the fields, in small letters, without _ and -."
  - name: message_property
    docs: {show: false}
    description: "SQL of a property that whoever sent a message has set; over `_json`."
    arguments:
      - name: name
        type: string
        description: "The property's name."
      - name: places
        type: list[string]
        description: "Names of the fields that properties stand in, in small letters, without _ and -."
  - name: message_properties
    docs: {show: false}
    description: "SQL of all properties of a message, the text of a JSON object; over `_json`."
    arguments:
      - name: places
        type: list[string]
        description: "Names of the fields that properties stand in, in small letters, without _ and -."
  - name: _plain_name
    docs: {show: false}
    description: "SQL of a name in small letters, without _ and -."
    arguments:
      - name: name
        type: string
        description: "SQL of the name."
  - name: typed_value
    docs: {show: false}
    description: "SQL of the value of a property that says its type beside it, as text; of any other as it is."
    arguments:
      - name: value
        type: string
        description: "SQL of the property's text."
  - name: message_time
    docs: {show: false}
    description: "SQL of the time of a message as text: milliseconds since 1970 are written as a time in UTC, 0 is null."
    arguments:
      - name: time
        type: string
        description: "SQL of the time's text."
  - name: message_number
    docs: {show: false}
    description: "SQL of a number of a message as text; of one that JavaScript has written in two halves the whole."
    arguments:
      - name: number
        type: string
        description: "SQL of the number's text."
  - name: base64_text
    docs: {show: false}
    description: "SQL of what a text in Base64 says; the text as it is where that is no text."
    arguments:
      - name: text
        type: string
        description: "SQL of the text."
  - name: with_value
    docs: {show: false}
    description: "SQL of a result in which a value has a name and is computed once."
    arguments:
      - name: name
        type: string
        description: "The name."
      - name: value
        type: string
        description: "SQL of the value."
      - name: result
        type: string
        description: "SQL of the result, over the name."
  - name: with_system_properties
    docs: {show: false}
    description: "The properties of a Service Bus message's user (SQL of JSON), and those of its system properties that no column holds, named like sys.To."
    arguments:
      - name: of_user
        type: string
        description: "SQL of the user's properties, as JSON."
      - name: places
        type: list[string]
        description: "The fields in which system properties may stand."
      - name: also
        type: dict[string, list[string]]
        description: "The other names of system properties."
