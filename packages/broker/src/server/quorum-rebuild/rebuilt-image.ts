/**
 * Derives the metadata of a rebuilt quorum from a copy that may be stale.
 *
 * The copied leaders and ISRs say nothing about which disks have survived. Every replica therefore
 * starts offline and ineligible, so that the brokers compare their logs and the most complete one
 * leads (replication/offline-rules.ts).
 *
 * The lost quorum may have issued epochs and producer IDs that the copy lacks, so every counter
 * skips ahead. It also advances with the clock, so that two rebuilds from one backup use different
 * values.
 */
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { LOST_DIRECTORY, NO_LEADER, type PartitionImage } from "../../metadata/partition-image.ts";
import { SortedMap } from "../../metadata/sorted-map.ts";

/** The number of elections or producer ID blocks that a copy may have missed. */
const MISSED_MAX = 1_000_000;
/**
 * Producer IDs are allocated in blocks of this size. Offsets, which are broker epochs, use it too.
 */
export const BLOCK_SIZE = 1_000;
/** 2026-01-01. Epochs have 31 bits, so the clock counts from here and stops at half their range. */
const CLOCK_START_MS = 1_767_225_600_000;
const CLOCK_SECONDS_MAX = 2 ** 30;

export interface RebuiltImageOptions {
  /** Brokers that will not return. Their partitions elect a leader without them. */
  readonly removedIds: readonly number[];
  readonly nowMs: number;
}

/** Returns the first image of the new quorum. Topics, configs, users, ACLs and quotas are kept. */
export function rebuiltImage(
  copy: MetadataImage,
  { removedIds, nowMs }: RebuiltImageOptions,
): MetadataImage {
  let { brokers, topics } = copy;
  for (const [id, broker] of copy.brokers) {
    const fenced = { ...broker, fenced: true, inControlledShutdown: false };
    brokers = removedIds.includes(id) ? brokers.delete(id) : brokers.set(id, fenced);
  }

  for (const { id, partitions } of copy.topics.all()) {
    for (const [index, partition] of partitions) {
      topics = topics.withPartition(id, index, {
        ...withoutEligibleReplicas(partition),
        leaderEpoch: skipAhead(partition.leaderEpoch, nowMs),
        partitionEpoch: skipAhead(partition.partitionEpoch, nowMs),
      });
    }
  }

  return {
    ...copy,
    brokers,
    topics,
    offset: skipAhead(copy.offset, nowMs, BLOCK_SIZE),
    epoch: skipAhead(copy.epoch, nowMs),
    nextProducerId: skipAhead(copy.nextProducerId, nowMs, BLOCK_SIZE),
    preserved: { ...copy.preserved, controllers: SortedMap.empty() },
  };
}

/** Returns a value above all those that may have been issued since a counter was copied. */
export function skipAhead(value: number, nowMs: number, step = 1): number {
  const seconds = Math.min(Math.floor((nowMs - CLOCK_START_MS) / 1_000), CLOCK_SECONDS_MAX);
  return Math.max(value + MISSED_MAX * step, seconds * step);
}

function withoutEligibleReplicas(partition: PartitionImage): PartitionImage {
  const directories = partition.replicas.map(() => LOST_DIRECTORY);
  return { ...partition, directories, leader: NO_LEADER, isr: [], elr: [], lastKnownElr: [] };
}
