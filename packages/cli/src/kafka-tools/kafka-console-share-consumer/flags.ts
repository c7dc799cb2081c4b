// The flags of Kafka 4.3's kafka-console-share-consumer.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import { flags as common } from "../kafka-console-consumer/flags.ts";

export const flags = {
  "bootstrap-server": common["bootstrap-server"],
  topic: common.topic,
  group: {
    value: "String: share group id",
    doc: "The share group to join. Default: console-share-consumer.",
  },
  release: { doc: "Release records instead of accepting them." },
  reject: { doc: "Reject records instead of accepting them." },
  "reject-message-on-error": {
    doc: "Reject a record that cannot be formatted, instead of exiting.",
  },
  "max-messages": common["max-messages"],
  "timeout-ms": common["timeout-ms"],
  formatter: common.formatter,
  "formatter-property": common["formatter-property"],
  property: common.property,
  "formatter-config": common["formatter-config"],
  "key-deserializer": common["key-deserializer"],
  "value-deserializer": common["value-deserializer"],
  "command-property": common["command-property"],
  "command-config": common["command-config"],
  "consumer-property": common["consumer-property"],
  "enable-systest-events": common["enable-systest-events"],
  "consumer-config": common["consumer.config"],
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;
