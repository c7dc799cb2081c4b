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

/** The keys of an application, with the defaults of Kafka Streams 4.3. */
export const streamsConfigs = {
  "application.id": {
    ...optionalText,
    importance: "high",
    doc: "The name of the application: its group, the first part of its internal topics, and its state folder.",
  },
  "processing.guarantee": {
    ...optionalText,
    default: "at_least_once",
    valid: { kind: "one-of", values: ["at_least_once", "exactly_once_v2"] },
    doc: "With exactly_once_v2, results, changelogs and offsets are committed in one transaction.",
  },
  "topology.optimization": {
    ...optionalText,
    default: "none",
    doc:
      "none, all, naru, or a comma list of reuse.ktable.source.topics, " +
      "merge.repartition.topics and single.store.self.join. Changing it changes the internal " +
      "topics.",
  },
  "state.dir": {
    ...optionalText,
    importance: "high",
    doc:
      "The folder for stores and for each process's identity. Unless it is set, naru-streams " +
      "in the folder for temporary files.",
  },
  "default.dsl.store": {
    ...optionalText,
    default: "sqlite",
    valid: { kind: "one-of", values: ["sqlite", "rocksDB", "in_memory"] },
    doc: "The type of stores that name none. Java's rocksDB means on disk, so sqlite, which needs Node 22.13.",
  },
  "application.server": {
    ...optionalText,
    doc:
      "The host:port at which this instance answers queries. Other instances name it for " +
      "keys that are here.",
  },
  "auto.offset.reset": {
    ...optionalText,
    default: "earliest",
    valid: { kind: "one-of", values: ["earliest", "latest"] },
    doc: "The start of reading in a source topic for which the application has no offset.",
  },
  "commit.interval.ms": {
    ...notNegative,
    default: "30000",
    doc:
      "The longest time between commits; with exactly_once_v2 it is 100 unless it is set. A " +
      "commit also comes when 8 MiB of changed rows wait for it.",
  },
  "statestore.cache.max.bytes": {
    ...notNegative,
    default: "10485760",
    importance: "medium",
    doc:
      "The size of the record cache over all stores. It keeps a key's updates back until a " +
      "commit, or until its task has nothing left to read. With 0 every update goes out.",
  },
  "buffered.records.per.partition": {
    ...notNegative,
    type: "int",
    default: "1000",
    doc: "The number of records in a task's queue above which their partition is paused.",
  },
  "max.task.idle.ms": {
    ...notNegative,
    default: "0",
    valid: { kind: "range", min: -1 },
    importance: "medium",
    doc:
      "How long a task waits for records in an empty partition before it goes on with the " +
      "others. With 0 it waits only for those that lie on the broker already, with -1 never.",
  },
  "task.timeout.ms": {
    ...notNegative,
    default: "300000",
    importance: "medium",
    doc: "How long errors that may pass, such as timeouts, may go on before the instance fails.",
  },
  "replication.factor": {
    ...notNegative,
    type: "int",
    default: "-1",
    valid: { kind: "range", min: 1, or: -1 },
    importance: "medium",
    doc: "The replication factor of internal topics; -1 is the broker's default.",
  },
  "repartition.purge.interval.ms": {
    ...notNegative,
    default: "30000",
    doc: "How often committed records are deleted from repartition topics.",
  },
  "state.cleanup.delay.ms": {
    ...notNegative,
    default: "600000",
    doc: "How long the files of a task are kept after it has moved to another instance.",
  },
  "windowstore.changelog.additional.retention.ms": {
    ...notNegative,
    default: "86400000",
    doc: "The time that is added to a window store's retention to give that of its changelog.",
  },
  "ensure.explicit.internal.resource.naming": {
    type: "boolean",
    default: "false",
    importance: "high",
    state: "has-effect",
    doc: "Whether a store or repartition topic with a generated name is refused (KIP-1111).",
  },
  "deserialization.exception.handler": {
    ...handler,
    doc: "The response to a record that a source's serde cannot read. In code also a function.",
  },
  "processing.exception.handler": {
    ...handler,
    doc: "The response to an error of a function in the topology (KIP-1033). In code also a function.",
  },
  "production.exception.handler": {
    ...handler,
    doc:
      "The response to a result that cannot be serialized or that is refused, as for its " +
      "size. In code also a function.",
  },
  "errors.dead.letter.queue.topic.name": {
    ...optionalText,
    doc: "The topic that gets the input record of each failure, with the error in its headers (KIP-1034).",
  },
  "num.stream.threads": {
    type: "int",
    default: "1",
    importance: "medium",
    state: "has-effect",
    doc: "Only 1 is accepted: an instance is one event loop. Start more processes.",
  },
  "num.standby.replicas": {
    type: "int",
    default: "0",
    importance: "high",
    state: "not-yet",
    doc: "There are no standby replicas. A task that moves restores its stores from their changelogs.",
  },
  "group.protocol": {
    ...optionalText,
    default: "classic",
    valid: { kind: "one-of", values: ["classic", "streams"] },
    notYetValues: ["streams"],
    doc: "The protocol by which instances divide the tasks.",
  },
} as const satisfies ConfigTable;
