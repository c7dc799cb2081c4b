import type { ConfigTable } from "@naru/config";
import { consumerConfigs } from "./consumer-configs.ts";

/** The keys of a share consumer (KIP-932). */
export const shareConsumerConfigs = {
  "group.id": { ...consumerConfigs["group.id"], doc: "Share group to join. Required." },
  "auto.offset.reset": {
    ...consumerConfigs["auto.offset.reset"],
    doc:
      "Where the group starts in a partition that it has not read: earliest, latest or " +
      "by_duration:<ISO 8601 duration>. It is written to the group's share.auto.offset.reset. " +
      "The default applies only to a new group.",
  },
  "isolation.level": {
    ...consumerConfigs["isolation.level"],
    doc:
      "With read_committed, the group skips the records of aborted transactions. It is written " +
      "to the group's share.isolation.level. The default applies only to a new group.",
  },
  "share.acknowledgement.mode": {
    ...consumerConfigs["share.acknowledgement.mode"],
    state: "has-effect",
    doc:
      "With implicit, a record is accepted when the handler of forEach has finished, or when " +
      "the next record is requested. With explicit, a record stays locked until the " +
      "application accepts, releases or rejects it. Iteration requires this option.",
  },
  "share.acquire.mode": {
    type: "string",
    default: "record_limit",
    valid: { kind: "one-of", values: ["batch_optimized", "record_limit"] },
    importance: "medium",
    state: "has-effect",
    doc:
      "With record_limit, a fetch acquires no more records than requested. With " +
      "batch_optimized, Java's default, it acquires whole producer batches, which costs the " +
      "broker less but distributes slow work unevenly.",
  },
  "max.poll.records": {
    ...consumerConfigs["max.poll.records"],
    doc: "Maximum number of records in one poll or batch, and requested by one fetch.",
  },
  "max.lock.renewal.ms": {
    type: "long",
    default: "300000",
    valid: { kind: "range", min: 0 },
    importance: "medium",
    state: "has-effect",
    doc:
      "Maximum time to keep renewing the lock of an unacknowledged record. The lock then " +
      "expires and the record is redelivered. 0 disables renewal. Java has no such key.",
  },
  "fetch.min.bytes": consumerConfigs["fetch.min.bytes"],
  "fetch.max.bytes": {
    ...consumerConfigs["fetch.max.bytes"],
    doc: "Maximum bytes returned by one fetch request.",
  },
  "fetch.max.wait.ms": consumerConfigs["fetch.max.wait.ms"],
  "check.crcs": consumerConfigs["check.crcs"],
  "client.rack": {
    ...consumerConfigs["client.rack"],
    doc: "Rack of this client, which is reported to the group coordinator.",
  },
  "allow.auto.create.topics": consumerConfigs["allow.auto.create.topics"],
  "retry.backoff.ms": consumerConfigs["retry.backoff.ms"],
  "retry.backoff.max.ms": consumerConfigs["retry.backoff.max.ms"],
} as const satisfies ConfigTable;
