import type { RunningBroker } from "@naru/harness/brokers/target";

export const GROUP = "readers";

/** Returns properties that mirror the topic `orders` as `from.orders`, with `GROUP`'s offsets. */
export function mirrorSettings(from: RunningBroker, to: RunningBroker): string {
  const internalTopics = ["checkpoints", "heartbeats", "offset-syncs"].map(
    (name) => `${name}.topic`,
  );
  const storage = ["offset", "status", "config"].map((name) => `${name}.storage`);
  return Object.entries({
    clusters: "from, to",
    "from.bootstrap.servers": from.bootstrap,
    "to.bootstrap.servers": to.bootstrap,
    "from->to.enabled": "true",
    "to->from.enabled": "false",
    "to->from.emit.heartbeats.enabled": "false",
    "to.plugin.discovery": "service_load",
    "from->to.topics": "orders",
    "from->to.groups": GROUP,
    "replication.factor": "1",
    ...Object.fromEntries(
      [...internalTopics, ...storage].map((name) => [`${name}.replication.factor`, "1"]),
    ),
    "refresh.topics.interval.seconds": "1",
    "refresh.groups.interval.seconds": "1",
    "sync.topic.configs.interval.seconds": "1",
    "sync.group.offsets.enabled": "true",
    "sync.group.offsets.interval.seconds": "1",
    "emit.checkpoints.interval.seconds": "1",
    // Write offset syncs as often as possible, so that translated offsets are exact.
    "offset.lag.max": "0",
    "to.offset.flush.interval.ms": "1000",
    "dedicated.mode.enable.internal.rest": "false",
  })
    .map(([key, value]) => `${key} = ${value}\n`)
    .join("");
}
