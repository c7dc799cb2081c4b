import { isDeepStrictEqual } from "node:util";
import type { Kafka } from "@naru/client";
import { clusterBehind, fetchBatchesCall, type FetchedBatches } from "@naru/client/tools";
import { RecordReader, type RecordBatch } from "@naru/protocol";
import { decodeGroupRecord } from "@naru/protocol/messages/group-records";
import type { PartitionTrace, Timeline, Trace } from "./trace.ts";

const FETCH_BYTES = 16 * 1024 * 1024;

/** Fills traces from a single broker whose `__consumer_offsets` has one partition. */
export class Recorder {
  readonly traces = new Map<string, Trace>();
  readonly #kafka: Kafka;
  readonly #startMs: number;
  readonly #fetchOffsets = new Map<PartitionTrace, number>();
  #commitLogOffset = 0;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
    this.#startMs = kafka.runtime.clock.nowMs();
  }

  get elapsedMs(): number {
    return this.#kafka.runtime.clock.nowMs() - this.#startMs;
  }

  /** Records everything that has changed since the last call. */
  async sample(): Promise<void> {
    await this.#readGroups();
    await this.#readPartitions();

    const position = { topic: "__consumer_offsets", partition: 0, offset: this.#commitLogOffset };
    for (const batch of (await this.#fetch([position]))[0]!.batches) {
      this.#readGroupRecords(batch);
      this.#commitLogOffset = batch.nextOffset;
    }
  }

  async #readGroups(): Promise<void> {
    const admin = this.#kafka.admin();
    const groupIds = (await admin.listGroups()).map(({ groupId }) => groupId);

    for (const group of await admin.describeConsumerGroups(groupIds)) {
      const members = group.members.map(({ memberId, clientId, host, assignment }) => ({
        memberId,
        clientId,
        host,
        assignment,
      }));
      const { descriptions } = this.traces.get(group.groupId)!;
      this.#update(descriptions, { type: group.type, state: group.groupState, members });
    }
  }

  async #readPartitions(): Promise<void> {
    const all = [...this.traces.values()].flatMap(({ partitions }) => partitions);
    const positions = all.map((each) => ({ ...each, offset: this.#fetchOffsets.get(each) ?? 0 }));

    for (const fetched of await this.#fetch(positions)) {
      if (fetched.error !== "NONE") continue;
      const { lastStableOffset, highWatermark } = fetched;
      const partitionTrace = find(all, fetched);
      this.#update(
        partitionTrace.unstableOffset,
        lastStableOffset < highWatermark ? lastStableOffset : null,
      );
      for (const batch of fetched.batches) {
        partitionTrace.batches.push([
          batch.maxTimestamp - this.#startMs,
          batch.isControl ? 0 : batch.count,
        ]);
        this.#fetchOffsets.set(partitionTrace, batch.nextOffset);
      }
    }

    const queries = all.map(
      ({ topic, partition }) => ({ topic, partition, spec: "earliest" }) as const,
    );
    for (const start of await this.#kafka.admin().listOffsets(queries))
      this.#update(find(all, start).startOffset, start.offset);
  }

  #readGroupRecords(batch: RecordBatch): void {
    const reader = new RecordReader(batch);
    while (reader.next()) {
      const { key, value } = reader;
      const timeMs = reader.timestamp - this.#startMs;
      const record = decodeGroupRecord(key!, value);

      if (record.type === "OffsetCommit") {
        const { partitions } = this.traces.get(record.key.group)!;
        find(partitions, record.key).commits.push([timeMs, record.value?.offset ?? null]);
      } else {
        const groupId = "group" in record.key ? record.key.group : record.key.groupId;
        this.traces.get(groupId)!.groupRecords.push([timeMs, [hex(key!), value && hex(value)]]);
      }
    }
  }

  #fetch(positions: readonly (TopicPartition & { offset: number })[]): Promise<FetchedBatches[]> {
    const request = { places: positions, maxBytes: FETCH_BYTES, partitionMaxBytes: FETCH_BYTES };
    return clusterBehind(this.#kafka).requestNode(1, fetchBatchesCall, request);
  }

  #update<Value>(timeline: Timeline<Value>, value: Value): void {
    if (!isDeepStrictEqual(timeline.at(-1)?.[1], value)) timeline.push([this.elapsedMs, value]);
  }
}

type TopicPartition = Pick<PartitionTrace, "topic" | "partition">;

function find(
  all: readonly PartitionTrace[],
  { topic, partition }: TopicPartition,
): PartitionTrace {
  return all.find((each) => each.topic === topic && each.partition === partition)!;
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
