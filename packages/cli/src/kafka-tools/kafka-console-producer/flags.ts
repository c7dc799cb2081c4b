// The flags of Kafka 4.3's kafka-console-producer.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "REQUIRED: the Kafka servers to connect to, as HOST1:PORT1,HOST2:PORT2.",
  },
  topic: { value: "String: topic", doc: "REQUIRED: the topic to write to." },
  sync: { doc: "Send one record at a time, and exit with code 1 if one fails." },
  "compression-codec": {
    value: "String: compression-codec",
    isOptional: true,
    doc: "none (the default), gzip, snappy, lz4 or zstd. Without a value: gzip.",
  },
  "batch-size": {
    value: "Integer: size",
    doc: "batch.size: maximum batch size in bytes. Default: 16384.",
  },
  "max-partition-memory-bytes": {
    value: "Integer: memory in bytes per partition",
    doc: "(DEPRECATED) The same as --batch-size, and overrides it.",
  },
  "message-send-max-retries": {
    value: "Integer",
    doc: "retries: maximum number of retries. Default: 3.",
  },
  "retry-backoff-ms": {
    value: "Long",
    doc: "retry.backoff.ms: delay before the first retry. Default: 100.",
  },
  timeout: {
    value: "Long: timeout_ms",
    doc: "linger.ms: maximum wait for a batch to fill. Default: 1000.",
  },
  "request-required-acks": {
    value: "String: request required acks",
    doc: "acks: all (or -1, the default), 1 or 0.",
  },
  "request-timeout-ms": {
    value: "Integer: request timeout ms",
    doc: "request.timeout.ms: maximum wait for a response. Default: 1500.",
  },
  "metadata-expiry-ms": {
    value: "Long: metadata expiration interval",
    doc: "metadata.max.age.ms: metadata refresh interval. Default: 300000.",
  },
  "max-block-ms": {
    value: "Long: max block on send",
    doc: "max.block.ms: maximum wait for metadata or buffer space. Default: 60000.",
  },
  "max-memory-bytes": {
    value: "Long: total memory in bytes",
    doc: "buffer.memory: maximum bytes buffered. Default: 33554432.",
  },
  "socket-buffer-size": {
    value: "Integer: size",
    doc: "send.buffer.bytes: has no effect. The operating system sets the size.",
  },
  "line-reader": {
    value: "String: reader_class",
    doc: "Only org.apache.kafka.tools.LineMessageReader is supported.",
  },
  "reader-property": {
    value: "String: prop",
    doc:
      "A setting of the reader, as key=value. May be repeated. There are parse.key, key.separator (default: tab), " +
      "parse.headers, headers.delimiter (tab), headers.separator (comma), headers.key.separator (colon), " +
      "ignore.error and null.marker. A line is h1:v1,h2:v2, the delimiter, the key, the separator, the value.",
  },
  property: { value: "String: prop", doc: "(DEPRECATED) The same as --reader-property." },
  "reader-config": {
    value: "String: config file",
    doc: "Reader properties file. --reader-property overrides it.",
  },
  "command-property": {
    value: "String: producer_prop",
    doc: "A setting of the producer, as key=value. May be repeated.",
  },
  "command-config": {
    value: "String: config file",
    doc: "Producer properties file. --command-property overrides it.",
  },
  "producer-property": {
    value: "String: producer_prop",
    doc: "(DEPRECATED) The same as --command-property.",
  },
  "producer.config": {
    value: "String: config file",
    doc: "(DEPRECATED) The same as --command-config.",
  },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type FlagName = keyof typeof flags;
export type ToolOptions = ParsedFlags<FlagName>;
