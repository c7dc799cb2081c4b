// The flags of Kafka 4.3's kafka-consumer-perf-test.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "REQUIRED: the servers to connect to.",
  },
  topic: { value: "String: topic", doc: "The topic that is read." },
  include: {
    value: "String: Java regex (String)",
    doc: "Read all topics that this regular expression matches.",
  },
  "num-records": { value: "Long: count", doc: "REQUIRED: how many records are read." },
  messages: { value: "Long: count", doc: "The older name of --num-records." },
  group: { value: "String: gid", doc: "The consumer group; a new one by default." },
  "fetch-size": { value: "Integer: size", doc: "max.partition.fetch.bytes (1048576)." },
  "socket-buffer-size": {
    value: "Integer: size",
    doc: "receive.buffer.bytes, which does not apply: the operating system decides.",
  },
  "from-latest": { doc: "Start at the latest offset if the group has no committed offset." },
  "command-property": {
    value: "String: prop1=val1",
    doc: "A setting of the consumer; it wins over the file's.",
  },
  "command-config": {
    value: "String: config file",
    doc: "A properties file with settings of the consumer.",
  },
  "consumer.config": { value: "String: config file", doc: "The older name of --command-config." },
  timeout: {
    value: "Long: milliseconds",
    isOptional: true,
    doc: "Exit if no record arrives for this many milliseconds (10000).",
  },
  "show-detailed-stats": { doc: "Print a line for each interval, and no summary." },
  "reporting-interval": { value: "Long: interval_ms", doc: "The length of an interval (5000)." },
  "date-format": {
    value: "String: date format",
    doc: "A pattern of SimpleDateFormat (yyyy-MM-dd HH:mm:ss:SSS).",
  },
  "hide-header": { doc: "Omit the header line." },
  "print-metrics": { doc: "Print the consumer's metrics at the end." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;
