import type { Clock } from "@naru/runtime";
import type { Shards } from "../coordinator/runtime/shards.ts";
import { changedPartitions, type MetadataDelta } from "../metadata/metadata-delta.ts";
import type { Replicas } from "../partition/replicas.ts";
import {
  PartitionCoordinatorLog,
  type CoordinatorLogSettings,
} from "./partition-coordinator-log.ts";

export interface LeadershipOptions extends CoordinatorLogSettings {
  readonly shards: Pick<
    Shards<never, never, never>,
    "topic" | "onElection" | "onResignation" | "resignAll"
  >;
  readonly replicas: Replicas;
  readonly clock: Clock;
}

/** Loads and unloads a coordinator's shards as this broker gains and loses their partitions. */
export function followLeadership(delta: MetadataDelta, options: LeadershipOptions): void {
  const { shards, replicas } = options;
  if (delta.topics.deleted.some(({ name }) => name === shards.topic)) shards.resignAll();
  for (const { topic, partition: index } of changedPartitions(delta)) {
    if (topic.name !== shards.topic) continue;
    const partition = replicas.byId(topic.id, index);
    if (partition?.isLeader === true) {
      const { leaderEpoch } = partition;
      const log = new PartitionCoordinatorLog({ ...options, partition });
      shards.onElection({ partition: index, leaderEpoch }, log);
    } else {
      shards.onResignation(index);
    }
  }
}
