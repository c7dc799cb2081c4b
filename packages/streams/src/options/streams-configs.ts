import type { ConfigTable } from "@naru/config";

const handler = {
  type: "string",
  default: "fail",
  valid: { kind: "one-of", values: ["fail", "continue"] },
  importance: "medium",
  state: "has-effect",
} as const;

const notNegative = {
  type: "long",
  valid: { kind: "range", min: 0 },
  importance: "low",
  state: "has-effect",
} as const;
const optionalText = {
  type: "string",
  default: null,
  importance: "medium",
  state: "has-effect",
} as const;

/** The configuration keys of an application, with Kafka Streams 4.3's exactly-once defaults. */
export const streamsConfigs = {
  "application.id": {
    ...optionalText,
    importance: "high",
    doc:
      "Application name. Used as the consumer group id, the prefix of internal topics and " +
      "the name of the state directory.",
  },
  "processing.guarantee": {
    ...optionalText,
    default: "exactly_once_v2",
    valid: { kind: "one-of", values: ["at_least_once", "exactly_once_v2"] },
    doc:
      "Processing guarantee. With exactly_once_v2, results, changelogs and offsets are " +
      "committed in one transaction. With at_least_once, the default in Java, a crash can " +
      "count records twice.",
  },
  "topology.optimization": {
    ...optionalText,
    default: "none",
    doc:
      "none, all, naru, or a comma-separated list of reuse.ktable.source.topics, " +
      "merge.repartition.topics and single.store.self.join. Changing this setting changes " +
      "the internal topics.",
  },
  "state.dir": {
    ...optionalText,
    importance: "high",
    doc:
      "Directory for state stores and process ids. Defaults to naru-streams in the " +
      "system's temporary directory, or to naru-streams-UID if another user has taken that.",
  },
  "default.dsl.store": {
    ...optionalText,
    default: "sqlite",
    valid: { kind: "one-of", values: ["sqlite", "rocksDB", "in_memory"] },
    doc:
      "Default type of state stores. Both sqlite and Java's rocksDB select SQLite. " +
      "Only the storage option selects RocksDB.",
  },
  "application.server": {
    ...optionalText,
    doc:
      "The host:port at which this instance serves interactive queries. Other instances " +
      "report it for keys that this instance hosts.",
  },
  "auto.offset.reset": {
    ...optionalText,
    default: "earliest",
    valid: { kind: "one-of", values: ["earliest", "latest"] },
    doc: "Where to start reading a source topic that has no committed offset.",
  },
  "commit.interval.ms": {
    ...notNegative,
    default: "100",
    doc:
      "Maximum time between commits. A commit also runs when uncommitted store changes reach " +
      "8 MiB. Unless you set this option, the interval grows to 3000 during a backlog. With " +
      "at_least_once, it defaults to 30000, and a task also commits within about a second of " +
      "flushing its cache for lack of input.",
  },
  "statestore.cache.max.bytes": {
    ...notNegative,
    default: "10485760",
    importance: "medium",
    doc:
      "Total size of the record cache for all stores. The cache holds back a key's updates " +
      "until a commit, or until the task has no more input. With 0, every update is " +
      "forwarded.",
  },
  "buffered.records.per.partition": {
    ...notNegative,
    type: "int",
    default: "1000",
    doc: "Maximum records buffered in a task's queue before their partition is paused.",
  },
  "max.task.idle.ms": {
    ...notNegative,
    default: "0",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    doc:
      "Maximum time that a task waits for an empty partition before it processes its other " +
      "partitions. With 0, it waits only for records that are already on the broker, and for " +
      "the rows of a joined table that the application is still computing. With -1, it never waits.",
  },
  "task.timeout.ms": {
    ...notNegative,
    default: "300000",
    importance: "medium",
    doc: "Maximum time to retry transient errors, such as timeouts, before the instance fails.",
  },
  "replication.factor": {
    ...notNegative,
    type: "int",
    default: "-1",
    valid: { kind: "range", min: 1, or: -1 },
    importance: "medium",
    doc: "Replication factor of internal topics. -1 uses the broker's default.",
  },
  "repartition.purge.interval.ms": {
    ...notNegative,
    default: "30000",
    doc: "Interval between purges of committed records from repartition topics.",
  },
  "state.cleanup.delay.ms": {
    ...notNegative,
    default: "600000",
    doc: "Time to keep a task's local state after the task has moved to another instance.",
  },
  "windowstore.changelog.additional.retention.ms": {
    ...notNegative,
    default: "86400000",
    doc: "Time added to a window store's retention to get the retention of its changelog.",
  },
  "ensure.explicit.internal.resource.naming": {
    type: "boolean",
    default: "false",
    importance: "high",
    state: "has-effect",
    doc: "Whether to reject stores and repartition topics that have generated names (KIP-1111).",
  },
  "copartition.check.exclude": {
    type: "list",
    default: "",
    importance: "low",
    state: "has-effect",
    doc:
      "Source topics whose keys are not checked against the partitioning of their joins, such " +
      "as a table whose rows are written to every partition. Kafka Streams has no such check.",
  },
  "deserialization.exception.handler": {
    ...handler,
    doc:
      "How to handle a record that a source's serde cannot deserialize. In code, this can " +
      "also be a function.",
  },
  "processing.exception.handler": {
    ...handler,
    doc:
      "How to handle an error thrown by a function in the topology (KIP-1033). In code, " +
      "this can also be a function.",
  },
  "production.exception.handler": {
    ...handler,
    doc:
      "How to handle a result that cannot be serialized or is rejected, for example as too " +
      "large. In code, this can also be a function.",
  },
  "errors.dead.letter.queue.topic.name": {
    ...optionalText,
    doc:
      "Dead-letter topic that receives the input record of each failure, with the error in " +
      "its headers (KIP-1034).",
  },
  "num.stream.threads": {
    type: "int",
    default: "1",
    importance: "medium",
    state: "has-effect",
    doc: "Must be 1, because an instance runs on one event loop. To scale out, start more processes.",
  },
  "num.standby.replicas": {
    type: "int",
    default: "0",
    importance: "high",
    state: "not-yet",
    doc:
      "Standby replicas are not supported. A reassigned task restores its stores from " +
      "their changelogs.",
  },
  "group.protocol": {
    ...optionalText,
    default: "classic",
    valid: { kind: "one-of", values: ["classic", "streams"] },
    notYetValues: ["streams"],
    doc: "Rebalance protocol used to assign tasks to instances.",
  },
} as const satisfies ConfigTable;
