// Plans an offset reset by the rules of kafka-consumer-groups --reset-offsets. Every front end uses
// it: that tool, `naru group`, both Streams reset commands and the console. It commits nothing.
import { ZERO_UUID } from "@naru/protocol";
import type { ClusterView } from "../../cluster/cluster-view.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { PartialFailureError } from "../../partial-failure-error.ts";
import { Admin } from "../admin.ts";
import { comparePartitions, nameOfPartition } from "../calls/by-topic.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import type { OffsetQuery } from "../partitions/list-offsets.ts";
import { consumerResetEffect, shareResetEffect, type ResetEffect } from "./reset-effect.ts";

/** An offset to commit for a partition. */
export interface NewOffset extends TopicPartition {
  readonly offset: number;
}

/** Where a reset moves a group's offsets. `offsets` names its own partitions. */
export type ResetTarget =
  | { readonly to: "earliest" | "latest" | "current" }
  | { readonly to: "offset"; readonly offset: number }
  | { readonly to: "time"; readonly timestampMs: number }
  | { readonly to: "shift"; readonly by: number }
  | { readonly to: "offsets"; readonly offsets: readonly NewOffset[] };

/** The group, partitions and target of a reset. */
export interface ResetRequest {
  readonly groupId: string;
  readonly partitions: readonly TopicPartition[];
  readonly target: ResetTarget;
  /** Whether the start offsets of a share group take the place of committed offsets. */
  readonly isShareGroup?: boolean;
  /** Whether completed records stay completed. Default: unless the reset is a replay. */
  readonly keepsCompleted?: boolean;
}

/** A partition's offsets before the reset. */
interface PartitionOffsets extends TopicPartition {
  /** The committed offset. For a share group, the end offset minus the lag, as in the monitor. */
  readonly committed: number | null;
  readonly startOffset: number;
  readonly endOffset: number;
}

/** A partition's offsets before and after the reset. */
export interface PlannedReset extends PartitionOffsets, NewOffset, ResetEffect {
  /** The offset that undoes the reset without skipping a record, or null without a commit. */
  readonly oldOffset: number | null;
}

/** The new offsets, sorted by partition, and Kafka's message for each that had to be adjusted. */
export interface ResetPlan {
  readonly offsets: readonly PlannedReset[];
  readonly notes: { readonly isWarning: boolean; readonly text: string }[];
}

/** Thrown when a shift includes a partition without a committed offset. */
export class NothingToShiftError extends Error {
  readonly code = "NOTHING_TO_SHIFT";
}

/** Returns the offsets to commit. An offset outside its partition is moved to the nearest end. */
export async function planOffsetReset(
  cluster: Cluster,
  request: ResetRequest,
  options: AdminCallOptions = {},
): Promise<ResetPlan> {
  const { target } = request;
  const admin = new Admin(cluster);
  const selected = target.to === "offsets" ? target.offsets : request.partitions;
  const partitions = selected.toSorted(comparePartitions);
  if (target.to === "offsets") await rejectMissing(cluster, partitions);

  const list = async (spec: OffsetQuery["spec"]): Promise<number[]> => {
    const queries = partitions.map(({ topic, partition }) => ({ topic, partition, spec }));
    const listed = await admin.listOffsets(queries, options).catch((error: unknown) => {
      // Kafka's tool reports the error of the first partition.
      throw error instanceof PartialFailureError ? error.cause : error;
    });
    return listed.map(({ offset }) => offset);
  };
  const [starts, ends] = [await list("earliest"), await list("latest")];
  // ListOffsets gives negative timestamps other meanings.
  const offsetsAtTime =
    target.to === "time" ? await list({ timestamp: Math.max(0, target.timestampMs) }) : [];
  const listed = await currentOffsets(admin, request, options);
  const current = new Map(listed.map((each) => [nameOfPartition(each), each]));

  const view = await cluster.refresh([...new Set(partitions.map(({ topic }) => topic))]);

  const notes: ResetPlan["notes"] = [];
  const moves = partitions.map(({ topic, partition }, index) => {
    const [startOffset, endOffset] = [starts[index]!, ends[index]!];
    const commit = current.get(nameOfPartition({ topic, partition }));
    const { offset: stored = null, lag = -1 } = commit ?? {};
    // A share group's stored start offset trails its last acknowledgement.
    const committed = stored === null || lag < 0 ? stored : Math.max(stored, endOffset - lag);
    // A group with lag shifts from its stored start offset, because any later record may be
    // unacknowledged.
    const oldOffset = lag === 0 ? committed : stored;
    const origin = target.to === "shift" ? oldOffset : stored;
    const before = { topic, partition, committed: origin, startOffset, endOffset };
    const offset = newOffset(target, before, offsetsAtTime[index] ?? -1, notes);
    return { commit, planned: { ...before, committed, oldOffset, offset } };
  });

  const distances = moves.map(({ commit, planned }) => planned.offset - (commit ?? planned).offset);
  const keepsCompleted = request.keepsCompleted ?? !isReplay(target, distances);
  const offsets = moves.map(({ commit, planned }) => {
    const ids = { clusterId: view.clusterId, topicId: topicIdOf(view, planned.topic) };
    const effect = request.isShareGroup
      ? shareResetEffect(planned, commit)
      : consumerResetEffect(planned, commit, { ids, keepsCompleted });
    if (effect.metadata !== "" && target.to !== "current") notes.push(keptRecordsNote(planned));
    return { ...planned, ...effect };
  });

  return { offsets, notes };
}

/**
 * Returns an error message if the target is an offset beyond the end of every partition, such as a
 * time in milliseconds. Kafka's tools accept it, and skip all records.
 */
export function beyondEndError(target: ResetTarget, { offsets }: ResetPlan): string | undefined {
  const highest = offsets.reduce((max, { endOffset }) => Math.max(max, endOffset), 0);
  if (target.to !== "offset" || target.offset <= highest) return undefined;
  return (
    `Offset ${target.offset} is beyond the end of every selected partition. ` +
    `The highest end offset is ${highest}.`
  );
}

/** Returns undefined if the broker does not support topic IDs. */
function topicIdOf({ topics }: ClusterView, topic: string): string | undefined {
  const topicId = topics.get(topic)?.topicId;
  return topicId === ZERO_UUID ? undefined : topicId;
}

/**
 * Whether a reset requests all later records, including the completed ones. One partition that
 * moves back shows that, even if a blocked partition moves forward to the same time.
 */
function isReplay(target: ResetTarget, distances: readonly number[]): boolean {
  if (target.to === "current" || target.to === "latest") return false;
  if (target.to === "shift") return target.by < 0;
  if (target.to === "earliest") return true;
  return distances.some((each) => each < 0) || distances.every((each) => each === 0);
}

function keptRecordsNote(planned: NewOffset): ResetPlan["notes"][number] {
  return {
    isWarning: true,
    text:
      `${nameOfPartition(planned)}: the records that a listener has completed after offset ` +
      `${planned.offset} stay completed. To repeat them, reset to that offset again.`,
  };
}

async function currentOffsets(
  admin: Admin,
  { groupId, isShareGroup = false }: ResetRequest,
  options: AdminCallOptions,
): Promise<(NewOffset & { readonly lag?: number; readonly metadata?: string | null })[]> {
  if (!isShareGroup) return admin.listConsumerGroupOffsets(groupId, options);
  const offsets = await admin.listShareGroupOffsets(groupId, options);
  return offsets
    .map((each) => ({ ...each, offset: each.startOffset }))
    .filter(({ offset }) => offset >= 0);
}

/** Throws for missing partitions up front, because ListOffsets would retry before failing. */
async function rejectMissing(
  cluster: Cluster,
  requested: readonly TopicPartition[],
): Promise<void> {
  const { topics } = await cluster.refresh([...new Set(requested.map(({ topic }) => topic))]);
  const missing = requested.filter(({ topic, partition }) => {
    const view = topics.get(topic);
    if (view?.error === "NONE") return view.partitions.every(({ index }) => index !== partition);
    return view?.error === "UNKNOWN_TOPIC_OR_PARTITION";
  });
  if (missing.length > 0)
    throw new Error(`The partitions "${missing.map(nameOfPartition).join(",")}" do not exist`);
}

function newOffset(
  target: ResetTarget,
  before: PartitionOffsets,
  offsetAtTime: number,
  notes: ResetPlan["notes"],
): number {
  const { topic, partition, committed, startOffset, endOffset } = before;
  const name = nameOfPartition(before);

  switch (target.to) {
    case "earliest":
      return startOffset;
    case "latest":
      return endOffset;
    case "current":
      // A committed offset is kept even if it is out of range.
      return committed ?? endOffset;
    case "offset":
      return clampOffset(target.offset, before, notes);
    case "offsets":
      return clampOffset(
        target.offsets.find((each) => nameOfPartition(each) === name)!.offset,
        before,
        notes,
      );
    case "shift":
      if (committed !== null) return clampOffset(committed + target.by, before, notes);
      throw new NothingToShiftError(
        `Cannot shift offset for partition ${name} since there is no current committed offset`,
      );
    case "time":
      if (offsetAtTime >= 0) return offsetAtTime;
      notes.push({
        isWarning: false,
        text: `Partition ${partition} from topic ${topic} is empty. Falling back to latest known offset.`,
      });
      return endOffset;
  }
}

function clampOffset(
  requested: number,
  before: PartitionOffsets,
  notes: ResetPlan["notes"],
): number {
  const nearest = Math.max(before.startOffset, Math.min(requested, before.endOffset));
  if (nearest === requested) return requested;
  const relation = requested > nearest ? "higher than latest" : "lower than earliest";
  notes.push({
    isWarning: true,
    text:
      `New offset (${requested}) is ${relation} offset for topic partition ` +
      `${nameOfPartition(before)}. Value will be set to ${nearest}`,
  });
  return nearest;
}
