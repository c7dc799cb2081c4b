import { fetchBatchesCall, type FetchedBatches } from "@naru/client/tools";
import { coordinatorPartition, RecordReader, type RecordBatch } from "@naru/protocol";
import {
  decodeGroupRecord,
  groupRecordTypeId,
  type GroupRecord,
} from "@naru/protocol/messages/group-records";
import { messageOf } from "@naru/runtime";
import { MINUTE_MS } from "../time-units.ts";
import { OFFSETS_TOPIC, type ClusterState } from "../state/cluster-state.ts";
import type { GroupState } from "../state/group-state.ts";
import type { PartitionState } from "../state/topic-state.ts";
import { byLeader, listOffsets } from "./log-offsets.ts";
import type { Poll } from "./poll.ts";
import { subscribedTopicsIn } from "./subscriptions.ts";

const LOOKBACK_MS = 10 * MINUTE_MS;
/** Maximum backlog over all partitions. A reader that is further behind skips to recent commits. */
const BACKLOG_RECORDS_MAX = 500_000;
const FETCH_BYTES = 262_144;
const FETCHES_PER_POLL_MAX = 256;
/** Record types: offset commits (0, 1), classic groups (2), consumer groups (3) and members (5). */
const typesRead = new Set([0, 1, 2, 3, 5]);

interface Cursor {
  offset: number;
  /** No commit after this time was skipped. */
  readonly sinceMs: number;
  /** Whether the last poll read to the log end. */
  isCurrent: boolean;
}

/** Reads `__consumer_offsets`, the only source for the times of commits and rebalances. */
export class CommitLog {
  /** Whether groups exist but the monitor is not authorized to read their commits. */
  isDenied = false;
  readonly #cursors = new WeakMap<PartitionState, Cursor>();

  /** Reads the commits since the last poll. The first poll reads the last ten minutes. */
  async readNewCommits(poll: Poll): Promise<void> {
    const { topics, groups } = poll.clusterState;
    const logs = topics.get(OFFSETS_TOPIC)?.logs ?? [];
    this.isDenied = logs.length === 0 && groups.size > 0;
    await this.#initializeCursors(poll, logs);
    await poll.forEachBroker(
      logs.filter((log) => this.#cursors.has(log)),
      byLeader,
      (nodeId, batch) => this.#read(poll, nodeId, batch),
    );
    for (const group of groups.values()) {
      group.offsetsLog =
        logs.length === 0 || group.isShareGroup
          ? undefined
          : logs[coordinatorPartition(group.groupId, logs.length)];
      const cursor = group.offsetsLog && this.#cursors.get(group.offsetsLog);
      group.followedSinceMs = cursor?.isCurrent === true ? cursor.sinceMs : undefined;
    }
  }

  async #initializeCursors(poll: Poll, logs: readonly PartitionState[]): Promise<void> {
    const { nowMs } = poll.context;
    const sinceMs = Math.max(0, nowMs - LOOKBACK_MS);
    const withoutCursor = logs.filter((log) => !this.#cursors.has(log) && log.endOffset !== null);

    await listOffsets(poll, withoutCursor, { timestamp: sinceMs }, (log, offset) => {
      this.#cursors.set(log, {
        offset: offset < 0 ? log.endOffset! : offset,
        sinceMs,
        isCurrent: false,
      });
    });

    for (const log of logs) {
      const cursor = this.#cursors.get(log);
      if (cursor === undefined) continue;
      cursor.isCurrent = false;
      const offset = (log.endOffset ?? 0) - Math.ceil(BACKLOG_RECORDS_MAX / logs.length);
      if (cursor.offset < offset)
        this.#cursors.set(log, { offset, sinceMs: nowMs, isCurrent: false });
    }
  }

  async #read(poll: Poll, nodeId: number, logs: readonly PartitionState[]): Promise<void> {
    let remaining = logs;
    for (let count = 0; count < FETCHES_PER_POLL_MAX && remaining.length > 0; count += 1) {
      const positions = remaining.map((log) => ({
        topic: OFFSETS_TOPIC,
        partition: log.view.index,
        offset: this.#cursors.get(log)!.offset,
      }));
      const request = {
        places: positions,
        maxBytes: FETCH_BYTES,
        partitionMaxBytes: FETCH_BYTES,
        isCommitted: true,
      };

      const next: PartitionState[] = [];
      for (const fetched of (await poll.send(nodeId, fetchBatchesCall, request)) ?? []) {
        const log = remaining.find(({ view }) => view.index === fetched.partition);
        if (log !== undefined && (await this.#replayFetched(poll, log, fetched))) next.push(log);
      }
      remaining = next;
    }
  }

  /** Replays fetched batches. Returns whether the partition has more records. */
  async #replayFetched(poll: Poll, log: PartitionState, fetched: FetchedBatches): Promise<boolean> {
    if (fetched.error === "TOPIC_AUTHORIZATION_FAILED") this.isDenied = true;
    if (fetched.error === "OFFSET_OUT_OF_RANGE") this.#cursors.delete(log);
    if (fetched.error !== "NONE") return false;
    const cursor = this.#cursors.get(log)!;
    for (const batch of fetched.batches) {
      if (!batch.isControl && !fetched.aborted.has(batch)) replayBatch(poll, batch);
      cursor.offset = batch.nextOffset;
      await poll.yieldIfBusy(batch.count);
    }
    const hasMore = cursor.offset < fetched.lastStableOffset;
    // A transaction that has been open since the last poll hides the commits that follow it.
    cursor.isCurrent = !hasMore && cursor.offset >= (log.endOffset ?? 0);
    return hasMore;
  }
}

function replayBatch(poll: Poll, batch: RecordBatch): void {
  const { nowMs } = poll.context;
  try {
    const reader = new RecordReader(batch);
    while (reader.next()) {
      const { key, value } = reader;
      if (key === null || value === null || !typesRead.has(groupRecordTypeId(key))) continue;
      replay(poll, decodeGroupRecord(key, value), {
        timeMs: Math.min(reader.timestamp, nowMs),
        nowMs,
      });
    }
  } catch (error) {
    // A newer record format only loses commit times. OffsetFetch still returns the offsets.
    poll.cluster.logger.debug(`${OFFSETS_TOPIC}: skipped a batch. ${messageOf(error)}`);
  }
}

function replay(
  { clusterState }: Poll,
  record: GroupRecord,
  { timeMs, nowMs }: { timeMs: number; nowMs: number },
): void {
  if (record.type === "OffsetCommit" || record.type === "LegacyOffsetCommit") {
    const { offset, metadata } = record.value!;
    const log = clusterState.log(record.key.topic, record.key.partition);
    if (log === undefined || offset < 0) return;
    const skipped = clusterState.skipped.get(record.key.group);
    if (skipped !== undefined) skipped.activeMs = Math.max(skipped.activeMs ?? 0, timeMs);
    clusterState.groups
      .get(record.key.group)
      ?.positionIn(log)
      .committed({ offset, metadata, timeMs }, nowMs);
  } else {
    replayMembership(clusterState, record, timeMs);
  }
}

function replayMembership(watched: ClusterState, record: GroupRecord, timeMs: number): void {
  if (record.type === "GroupMetadata") {
    const { generation, members } = record.value!;
    const group = watched.groups.get(record.key.group);
    applyEpoch(group, { epoch: generation, timeMs, memberCount: members.length });
    if (group === undefined || members.length === 0) return;
    for (const { clientId } of members) group.addClient(clientId);
    applySubscription(group, subscribedTopicsIn(members[0]!.subscription));
    group.timeoutMs = members.reduce(
      (shortest, member) => Math.min(shortest, member.sessionTimeout, member.rebalanceTimeout),
      Infinity,
    );
  } else if (record.type === "ConsumerGroupMetadata") {
    applyEpoch(watched.groups.get(record.key.groupId), { epoch: record.value!.epoch, timeMs });
  } else if (record.type === "ConsumerGroupMemberMetadata") {
    const group = watched.groups.get(record.key.groupId);
    if (group === undefined) return;
    group.addClient(record.value!.clientId);
    applySubscription(group, record.value!.subscribedTopicNames);
  }
}

/** Finds the topics of a new service whose members exit before any poll can describe them. */
function applySubscription(group: GroupState, topics: readonly string[]): void {
  if (group.summary === undefined || group.hasCommitted) return;
  if (group.subscribedTopics.length === 0) group.subscribedTopics = topics;
}

function applyEpoch(
  group: GroupState | undefined,
  { epoch, timeMs, memberCount }: { epoch: number; timeMs: number; memberCount?: number },
): void {
  if (group === undefined) return;
  if (epoch > 0 && epoch !== group.epoch) group.rebalanced(timeMs, memberCount);
  group.epoch = epoch;
  group.hasChanged = true;
}
