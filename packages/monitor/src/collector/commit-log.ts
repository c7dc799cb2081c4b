import { fetchBatchesCall, type FetchedBatches } from "@naru/client/tools";
import { coordinatorPartition, RecordReader, type RecordBatch } from "@naru/protocol";
import {
  decodeGroupRecord,
  groupRecordTypeId,
  type GroupRecord,
} from "@naru/protocol/messages/group-records";
import { messageOf } from "@naru/runtime";
import { MINUTE_MS } from "../time-units.ts";
import { OFFSETS_TOPIC } from "../watched/watched-cluster.ts";
import type { WatchedGroup } from "../watched/watched-group.ts";
import type { WatchedLog } from "../watched/watched-topic.ts";
import { byLeader, listOffsets } from "./log-offsets.ts";
import type { Look } from "./look.ts";

const BACK_MS = 10 * MINUTE_MS;
/**
 * Of all partitions together. A reader that is further behind skips, and sees the newest commits.
 */
const BACKLOG_RECORDS_MAX = 500_000;
const FETCH_BYTES = 262_144;
const FETCHES_PER_LOOK_MAX = 256;
/** Offset commits are 0 and 1, generations of classic groups 2, epochs of consumer groups 3. */
const LAST_TYPE_READ = 3;

interface Cursor {
  offset: number;
  /** No commit since then was skipped. */
  readonly sinceMs: number;
  /** Whether the last look read to the end. */
  isCurrent: boolean;
}

/** Follows `__consumer_offsets`, the only place that tells when a group commits and rebalances. */
export class CommitLog {
  /** Whether there are groups, and their commits may not be read. */
  isDenied = false;
  readonly #cursors = new WeakMap<WatchedLog, Cursor>();

  /** Reads what was committed since the last look; at first, in the last ten minutes. */
  async follow(look: Look): Promise<void> {
    const { topics, groups } = look.watched;
    const logs = topics.get(OFFSETS_TOPIC)?.logs ?? [];
    this.isDenied = logs.length === 0 && groups.size > 0;
    await this.#place(look, logs);
    await look.byBroker(
      logs.filter((log) => this.#cursors.has(log)),
      byLeader,
      (nodeId, own) => this.#read(look, nodeId, own),
    );
    for (const group of groups.values()) {
      const cursor =
        logs.length === 0
          ? undefined
          : this.#cursors.get(logs[coordinatorPartition(group.groupId, logs.length)]!);
      group.followedSinceMs = cursor?.isCurrent === true ? cursor.sinceMs : undefined;
    }
  }

  async #place(look: Look, logs: readonly WatchedLog[]): Promise<void> {
    const { nowMs } = look.moment;
    const sinceMs = Math.max(0, nowMs - BACK_MS);
    const unplaced = logs.filter((log) => !this.#cursors.has(log) && log.endOffset !== null);
    await listOffsets(look, unplaced, { timestamp: sinceMs }, (log, offset) => {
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

  async #read(look: Look, nodeId: number, logs: readonly WatchedLog[]): Promise<void> {
    let open = logs;
    for (let count = 0; count < FETCHES_PER_LOOK_MAX && open.length > 0; count += 1) {
      const places = open.map((log) => ({
        topic: OFFSETS_TOPIC,
        partition: log.view.index,
        offset: this.#cursors.get(log)!.offset,
      }));
      const request = {
        places,
        maxBytes: FETCH_BYTES,
        partitionMaxBytes: FETCH_BYTES,
        isCommitted: true,
      };
      const next: WatchedLog[] = [];
      for (const fetched of (await look.ask(nodeId, fetchBatchesCall, request)) ?? []) {
        const log = open.find(({ view }) => view.index === fetched.partition);
        if (log !== undefined && (await this.#take(look, log, fetched))) next.push(log);
      }
      open = next;
    }
  }

  /** Returns whether the partition has more. */
  async #take(look: Look, log: WatchedLog, fetched: FetchedBatches): Promise<boolean> {
    if (fetched.error === "TOPIC_AUTHORIZATION_FAILED") this.isDenied = true;
    if (fetched.error === "OFFSET_OUT_OF_RANGE") this.#cursors.delete(log);
    if (fetched.error !== "NONE") return false;
    const cursor = this.#cursors.get(log)!;
    for (const batch of fetched.batches) {
      if (!batch.isControl && !fetched.aborted.has(batch)) replayBatch(look, batch);
      cursor.offset = batch.nextOffset;
      await look.worked(batch.count);
    }
    const hasMore = cursor.offset < fetched.lastStableOffset;
    // A transaction that was open at the last look already hides the commits after it.
    cursor.isCurrent = !hasMore && cursor.offset >= (log.endOffset ?? 0);
    return hasMore;
  }
}

function replayBatch(look: Look, batch: RecordBatch): void {
  const { nowMs } = look.moment;
  try {
    const reader = new RecordReader(batch);
    while (reader.next()) {
      const { key, value } = reader;
      if (key === null || value === null || groupRecordTypeId(key) > LAST_TYPE_READ) continue;
      replay(look, decodeGroupRecord(key, value), {
        timeMs: Math.min(reader.timestamp, nowMs),
        nowMs,
      });
    }
  } catch (error) {
    // A newer broker's records cost the times of some commits; OffsetFetch still tells the offsets.
    look.cluster.logger.debug(`${OFFSETS_TOPIC}: a batch is skipped. ${messageOf(error)}`);
  }
}

function replay(
  { watched }: Look,
  record: GroupRecord,
  { timeMs, nowMs }: { timeMs: number; nowMs: number },
): void {
  if (record.type === "OffsetCommit" || record.type === "LegacyOffsetCommit") {
    const { offset, metadata } = record.value!;
    const log = watched.log(record.key.topic, record.key.partition);
    if (log === undefined || offset < 0) return;
    watched.groups
      .get(record.key.group)
      ?.positionIn(log)
      .committed({ offset, metadata, timeMs }, nowMs);
  } else if (record.type === "GroupMetadata") {
    takeEpoch(watched.groups.get(record.key.group), { epoch: record.value!.generation, timeMs });
  } else if (record.type === "ConsumerGroupMetadata") {
    takeEpoch(watched.groups.get(record.key.groupId), { epoch: record.value!.epoch, timeMs });
  }
}

function takeEpoch(
  group: WatchedGroup | undefined,
  { epoch, timeMs }: { epoch: number; timeMs: number },
): void {
  if (group === undefined) return;
  if (epoch > 0 && epoch !== group.epoch) group.rebalanced(timeMs);
  group.epoch = epoch;
  group.hasChanged = true;
}
