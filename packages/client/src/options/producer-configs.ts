import type { ConfigTable } from "@naru/config";

/** The keys of a producer, with the defaults of Kafka 4.3. */
export const producerConfigs = {
  acks: {
    type: "string",
    default: "all",
    valid: { kind: "one-of", values: ["all", "-1", "0", "1"] },
    importance: "low",
    state: "has-effect",
    doc:
      "Acknowledgments required for a batch: all in-sync replicas (all), only the leader " +
      "(1), or none (0). With 0, no offsets are returned.",
  },
  "enable.idempotence": {
    type: "boolean",
    default: "true",
    importance: "low",
    state: "has-effect",
    doc:
      "Whether retried batches are written exactly once and in order. If unset, it is " +
      "disabled when acks or retries has a conflicting value.",
  },
  "linger.ms": {
    type: "long",
    default: "5",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Time to wait for more records before sending a batch. If unset, a batch is sent " +
      "immediately when its broker has no request in flight, so awaiting each send adds no " +
      "delay.",
  },
  "batch.size": {
    type: "int",
    default: "16384",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Batch size limit in bytes. 0 disables batching. If unset, queued batches of this " +
      "size are merged up to 256 KiB if the link is fast enough, except with acks=0.",
  },
  "compression.type": {
    type: "string",
    default: "none",
    valid: { kind: "one-of", values: ["none", "gzip", "snappy", "lz4", "zstd"] },
    importance: "high",
    state: "has-effect",
    doc: "Compression codec for record batches. Larger batches compress better.",
  },
  "compression.gzip.level": {
    type: "int",
    default: "-1",
    valid: { kind: "range", min: 1, max: 9, or: -1 },
    importance: "medium",
    state: "has-effect",
    doc: "Compression level for gzip. -1 uses the codec's default.",
  },
  "compression.lz4.level": {
    type: "int",
    default: "9",
    valid: { kind: "range", min: 1, max: 17 },
    importance: "medium",
    state: "not-yet",
    doc: "Naru's lz4 codec has only one compression level.",
  },
  "compression.zstd.level": {
    type: "int",
    default: "3",
    valid: { kind: "range", min: -131_072, max: 22 },
    importance: "medium",
    state: "has-effect",
    doc: "Compression level for zstd.",
  },
  "key.serializer": {
    type: "class",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc: "Java classes cannot run in Node.js. Set the key serde with `topic(name, { key })`.",
  },
  "value.serializer": {
    type: "class",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc: "Java classes cannot run in Node.js. Set the value serde with `topic(name, { value })`.",
  },
  "interceptor.classes": {
    type: "list",
    default: "",
    importance: "low",
    state: "not-yet",
    doc: "Java classes cannot run in Node.js.",
  },
  "metadata.max.idle.ms": {
    type: "long",
    default: "300000",
    valid: { kind: "range", min: 5_000 },
    importance: "low",
    state: "does-not-apply",
    doc: "Topic metadata is dropped after five minutes without a send to the topic.",
  },
  "transaction.two.phase.commit.enable": {
    type: "boolean",
    default: "false",
    importance: "low",
    state: "not-yet",
    doc: "Two-phase commit with an external coordinator (KIP-939) is not supported.",
  },
  "max.request.size": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum size in bytes of a request, and of one uncompressed record.",
  },
  "buffer.memory": {
    type: "long",
    default: "33554432",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum total bytes of queued and in-flight batches. When the buffer is full, a " +
      "send waits for free space (backpressure).",
  },
  "max.block.ms": {
    type: "long",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum time that a send waits for topic metadata and for free space in buffer.memory.",
  },
  "delivery.timeout.ms": {
    type: "int",
    default: "120000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum time from the creation of a batch to its success or failure, including " +
      "retries. Must be at least linger.ms + request.timeout.ms.",
  },
  retries: {
    type: "int",
    default: "2147483647",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum number of retries after the first attempt. delivery.timeout.ms also limits " +
      "retries.",
  },
  "max.in.flight.requests.per.connection": {
    type: "int",
    default: "5",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc:
      "Maximum in-flight requests per broker. With idempotence, the limit is 5 and order " +
      "is preserved. Without it, a value above 1 lets retries reorder records.",
  },
  "request.timeout.ms": {
    type: "int",
    default: "30000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum time to wait for a response. On timeout, the connection is closed. A longer " +
      "value that is inherited from the client is shortened to fit delivery.timeout.ms, but " +
      "not below 30 seconds.",
  },
  "retry.backoff.ms": {
    type: "long",
    default: "100",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Initial delay before retrying a batch. Doubles after each attempt.",
  },
  "retry.backoff.max.ms": {
    type: "long",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Maximum delay before retrying a batch.",
  },
  "transactional.id": {
    type: "string",
    default: null,
    valid: { kind: "non-empty" },
    importance: "low",
    state: "has-effect",
    doc:
      "Enables transactions. Must be unique for each process and stable across restarts. A " +
      "new producer with the same id fences the previous one.",
  },
  "transaction.timeout.ms": {
    type: "int",
    default: "60000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "has-effect",
    doc:
      "Maximum time that a transaction can stay open before the coordinator aborts it. " +
      "Must not exceed the brokers' transaction.max.timeout.ms.",
  },
  "partitioner.class": {
    type: "class",
    default: "default",
    importance: "medium",
    state: "has-effect",
    doc:
      "Partitioner: default, sticky, uniformSticky, roundRobin, random, consistent, " +
      "murmur2, fnv1a (also consistentRandom and similar variants), or the name of a Java " +
      "partitioner class.",
  },
  "partitioner.ignore.keys": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "has-effect",
    doc: "Whether the default partitioner ignores record keys.",
  },
  "partitioner.adaptive.partitioning.enable": {
    type: "boolean",
    default: "true",
    importance: "low",
    state: "has-effect",
    doc: "Whether the default partitioner sends fewer records to partitions with longer queues.",
  },
  "partitioner.availability.timeout.ms": {
    type: "long",
    default: "0",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc:
      "The default partitioner skips partitions whose leader has accepted no batch for " +
      "this long. 0 disables the check.",
  },
} as const satisfies ConfigTable;
