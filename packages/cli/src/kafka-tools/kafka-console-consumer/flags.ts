// The flags of Kafka 4.3's kafka-console-consumer.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "REQUIRED: the Kafka servers to connect to.",
  },
  topic: { value: "String: topic", doc: "The topic to read." },
  include: {
    value: "String: regular expression",
    doc: "Regular expression of topics to consume. Excludes internal topics.",
  },
  partition: {
    value: "Integer: partition",
    doc: "Consume only this partition, without a group. Starts at --offset.",
  },
  offset: {
    value: "String: consume offset",
    doc: "With --partition: the start offset, 'earliest' or 'latest' (the default).",
  },
  "from-beginning": {
    doc: "Start at the earliest offset if the group has no committed offset.",
  },
  "max-messages": { value: "Integer: num_messages", doc: "Exit after this many records." },
  "timeout-ms": {
    value: "Long: timeout_ms",
    doc: "Exit if no record arrives for this many milliseconds.",
  },
  group: { value: "String: consumer group id", doc: "The group to join. Default: a new one." },
  "isolation-level": {
    value: "String",
    doc: "read_committed or read_uncommitted (the default).",
  },
  formatter: {
    value: "String: class",
    doc: "Name of a Kafka formatter class. Default: DefaultMessageFormatter.",
  },
  "formatter-property": {
    value: "String: prop",
    doc:
      "A setting of the formatter, as key=value. May be repeated. There are print.timestamp, print.partition, " +
      "print.offset, print.delivery, print.epoch, print.headers, print.key, print.value, key.separator, " +
      "line.separator, headers.separator, null.literal, key.deserializer, value.deserializer and " +
      "headers.deserializer.",
  },
  property: { value: "String: prop", doc: "(DEPRECATED) The same as --formatter-property." },
  "formatter-config": {
    value: "String: config file",
    doc: "Formatter properties file. --formatter-property overrides it.",
  },
  "key-deserializer": {
    value: "String: deserializer for keys",
    doc: "Name of a Kafka deserializer class for keys.",
  },
  "value-deserializer": {
    value: "String: deserializer for values",
    doc: "Name of a Kafka deserializer class for values.",
  },
  "skip-message-on-error": { doc: "Skip a record that cannot be formatted, instead of exiting." },
  "command-property": {
    value: "String: consumer_prop",
    doc: "A setting of the consumer, as key=value. May be repeated.",
  },
  "command-config": {
    value: "String: config file",
    doc: "Consumer properties file. --command-property overrides it.",
  },
  "consumer-property": {
    value: "String: consumer_prop",
    doc: "(DEPRECATED) The same as --command-property.",
  },
  "consumer.config": {
    value: "String: config file",
    doc: "(DEPRECATED) The same as --command-config.",
  },
  "enable-systest-events": { doc: "Print shutdown_complete at the end." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type FlagName = keyof typeof flags;
export type ToolOptions = ParsedFlags<FlagName>;
