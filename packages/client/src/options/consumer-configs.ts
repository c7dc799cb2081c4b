import type { ConfigTable } from "@naru/config";

/**
 * The keys of a consumer, with the defaults of Kafka 4.3. `auto.offset.reset` and `isolation.level`
 * differ, because Kafka's defaults skip records and deliver aborted ones.
 */
export const consumerConfigs = {
  "group.id": {
    type: "string",
    default: null,
    importance: "high",
    state: "has-effect",
    doc:
      "Consumer group to join. Members of a group share the partitions of its topics. " +
      "Without a group, the consumer reads every partition and does not commit offsets.",
  },
  "group.instance.id": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc:
      "Enables static membership: the member keeps its partitions if it returns within the " +
      "session timeout. Must be unique for each member.",
  },
  "group.protocol": {
    type: "string",
    default: "classic",
    valid: { kind: "one-of", values: ["classic", "consumer"] },
    importance: "high",
    state: "has-effect",
    doc:
      "Rebalance protocol. With classic, the members assign partitions. With consumer, the " +
      "group coordinator does (KIP-848).",
  },
  "partition.assignment.strategy": {
    type: "list",
    default: "range,cooperative-sticky",
    valid: { kind: "non-empty" },
    importance: "medium",
    state: "has-effect",
    doc:
      "Partition assignors in order of preference: range, roundrobin, sticky, " +
      "cooperative-sticky, or the Java class names. The group uses one that all members " +
      "support. Classic protocol only.",
  },
  "group.remote.assignor": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc:
      "Server-side assignor, which the broker must support: uniform or range. Consumer " +
      "protocol only.",
  },
  "auto.offset.reset": {
    type: "string",
    default: "earliest",
    importance: "medium",
    state: "has-effect",
    doc:
      "Where to start without a committed offset, or with one beyond the log end: earliest, " +
      "latest (Java's default), by_duration:PT1H (that long ago), or none, which throws an " +
      "error. An offset below the log start resumes there, except with none.",
  },
  "enable.auto.commit": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc:
      "Whether the offsets of processed records are committed automatically. A group's " +
      "consumer can be iterated only if this is set explicitly. forEach does not need it.",
  },
  "auto.commit.interval.ms": {
    type: "int",
    default: "5000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Interval between automatic offset commits when enable.auto.commit is true.",
  },
  "isolation.level": {
    type: "string",
    default: "read_committed",
    valid: { kind: "one-of", values: ["read_uncommitted", "read_committed"] },
    importance: "medium",
    state: "has-effect",
    doc:
      "Whether records of uncommitted transactions are returned. read_committed skips " +
      "aborted records and waits for open transactions to finish. Java's default is " +
      "read_uncommitted.",
  },
  "max.poll.records": {
    type: "int",
    default: "500",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum number of records in one poll or batch.",
  },
  "max.poll.interval.ms": {
    type: "int",
    default: "300000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum time to process delivered records. After this time the member leaves the " +
      "group so that its partitions are reassigned. It rejoins on the next poll.",
  },
  "session.timeout.ms": {
    type: "int",
    default: "45000",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum time without a heartbeat before the group removes the member. Classic " +
      "protocol only.",
  },
  "heartbeat.interval.ms": {
    type: "int",
    default: "3000",
    valid: { kind: "range", min: 1 },
    importance: "high",
    state: "has-effect",
    doc: "Interval between heartbeats to the group coordinator. Classic protocol only.",
  },
  "key.deserializer": {
    type: "class",
    default: null,
    importance: "high",
    state: "does-not-apply",
    doc: "Java classes cannot run in Node.js. Set the key serde with `topic(name, { key })`.",
  },
  "value.deserializer": {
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
  "share.acknowledgement.mode": {
    type: "string",
    default: "implicit",
    valid: { kind: "one-of", values: ["implicit", "explicit"] },
    importance: "medium",
    state: "does-not-apply",
    doc: "Set it in code, as an option of `kafka.shareConsumer`.",
  },
  "share.acquire.mode": {
    type: "string",
    default: "BATCH_OPTIMIZED",
    valid: { kind: "one-of", values: ["BATCH_OPTIMIZED", "RECORD_LIMIT"], ignoreCase: true },
    importance: "medium",
    state: "does-not-apply",
    doc: "Set it in code, as an option of `kafka.shareConsumer`.",
  },
  "fetch.min.bytes": {
    type: "int",
    default: "1",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Minimum bytes for a fetch response. The broker waits up to fetch.max.wait.ms for " +
      "this much data.",
  },
  "fetch.max.bytes": {
    type: "int",
    default: "52428800",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum bytes returned by one fetch request, and maximum bytes buffered.",
  },
  "fetch.max.wait.ms": {
    type: "int",
    default: "500",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Maximum time that the broker waits for fetch.min.bytes.",
  },
  "max.partition.fetch.bytes": {
    type: "int",
    default: "1048576",
    valid: { kind: "range", min: 0 },
    importance: "high",
    state: "has-effect",
    doc:
      "Maximum bytes per partition in one fetch response. A single larger batch is still " +
      "returned whole. If this is not set, a fast consumer with a backlog in few partitions " +
      "fetches more, up to 10 MiB in total.",
  },
  "check.crcs": {
    type: "boolean",
    default: "true",
    importance: "low",
    state: "has-effect",
    doc: "Whether to verify the CRC of each record batch.",
  },
  "client.rack": {
    type: "string",
    default: "",
    importance: "low",
    state: "has-effect",
    doc:
      "Rack of this client, matching the brokers' broker.rack. Brokers with a replica " +
      "selector direct it to the closest replica (KIP-392).",
  },
  "exclude.internal.topics": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc: "Whether a pattern subscription excludes Kafka's internal topics.",
  },
  "allow.auto.create.topics": {
    type: "boolean",
    default: "true",
    importance: "medium",
    state: "has-effect",
    doc: "Whether subscribing creates missing topics, if the broker also allows it.",
  },
  "metadata.max.age.ms": {
    type: "long",
    default: "300000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc:
      "How long to fetch from a preferred read replica before requesting a new one from " +
      "the leader.",
  },
  "default.api.timeout.ms": {
    type: "int",
    default: "60000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum time to retry calls such as endOffsets or commit before they fail.",
  },
  "retry.backoff.ms": {
    type: "long",
    default: "100",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Initial delay before retrying a failed request. Doubles after each attempt.",
  },
  "retry.backoff.max.ms": {
    type: "long",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "low",
    state: "has-effect",
    doc: "Maximum delay before retrying a failed request.",
  },
} as const satisfies ConfigTable;
