import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for fetch responses, fetch sessions and delayed requests. */
export const fetchConfigs = {
  "fetch.max.bytes": {
    type: "int",
    default: "57671680",
    valid: { kind: "range", min: 1024 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum bytes in one Fetch response, regardless of the client's limit. If the first " +
      "batch is larger, it is still returned in full.",
  },
  "max.incremental.fetch.session.cache.slots": {
    type: "int",
    default: "1000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc: "Maximum number of cached fetch sessions. When the cache is full, clients fetch without a session.",
  },
  "fetch.purgatory.purge.interval.requests": {
    type: "int",
    default: "1000",
    importance: "medium",
    state: "does-not-apply",
    doc:
      "Purge interval of Kafka's purgatory for Fetch requests. Naru removes delayed requests " +
      "as they complete.",
  },
  "producer.purgatory.purge.interval.requests": {
    type: "int",
    default: "1000",
    importance: "medium",
    state: "does-not-apply",
    doc:
      "Purge interval of Kafka's purgatory for Produce requests. Naru removes delayed " +
      "requests as they complete.",
  },
  "delete.records.purgatory.purge.interval.requests": {
    type: "int",
    default: "1",
    importance: "medium",
    state: "does-not-apply",
    doc:
      "Purge interval of Kafka's purgatory for DeleteRecords requests. Naru removes delayed " +
      "requests as they complete.",
  },
} as const satisfies Record<string, ConfigDefinition>;
