import { RecordBatch, batchFrameAt, openRecords } from "@naru/protocol";
import { calls } from "@naru/harness/wire/calls";
import { fetchBytes, type PartitionName } from "@naru/harness/wire/topic";
import type { BrokerSide } from "./broker-side.ts";
import type { BrokerPair } from "./broker-pair.ts";
import { batchLine } from "./normalize-response.ts";

const LATEST = -1;
const EARLIEST = -2;

/**
 * Compares all batches of a partition. This takes several fetches, because Kafka's response ends at
 * a segment boundary and Naru's at the end of the data in memory. With `decompresses`, records are
 * decompressed first, because codec implementations may produce different bytes.
 */
export async function compareBatches(
  pair: BrokerPair,
  at: PartitionName,
  { decompresses = false }: { readonly decompresses?: boolean } = {},
): Promise<void> {
  const lineOf = (batch: RecordBatch, side: BrokerSide): string =>
    batchLine(batch, side, decompresses ? openRecords(batch) : batch.recordsBytes);
  const actual = await batchesOf(pair.naru, at, lineOf);
  const expected = await batchesOf(pair.kafka, at, lineOf);
  const count = Math.max(actual.length, expected.length);
  for (let index = 0; index < count; index += 1) {
    pair.compare(`batches of ${at.topic}-${at.partition}`, actual[index], expected[index]);
  }
  for (const timestamp of [EARLIEST, LATEST]) {
    const partitions = [{ partitionIndex: at.partition, timestamp }];
    const topics = [{ name: at.topic, partitions }];
    await pair.send(calls.listOffsets, 5, { replicaId: -1, topics });
  }
}

async function batchesOf(
  side: BrokerSide,
  at: PartitionName,
  lineOf: (batch: RecordBatch, side: BrokerSide) => string,
): Promise<string[]> {
  const lines: string[] = [];
  if (side.connection.isClosed) await side.reconnect();
  for (let next = await startOf(side, at); ;) {
    const before = next;
    const { bytes, highWatermark } = await fetchBytes(side.connection, at, next);
    for (let position = 0; batchFrameAt(bytes, position) === "whole";) {
      const batch = RecordBatch.at(bytes, position);
      lines.push(lineOf(batch, side));
      next = batch.nextOffset;
      position = batch.endPosition;
    }
    if (next >= highWatermark) return lines;
    if (next === before) return [...lines, `no batch at ${next}`];
  }
}

async function startOf(side: BrokerSide, at: PartitionName): Promise<number> {
  const partitions = [{ partitionIndex: at.partition, timestamp: EARLIEST }];
  const topics = [{ name: at.topic, partitions }];
  const response = await side.connection.response(calls.listOffsets, 5, { replicaId: -1, topics });
  return response.topics[0]!.partitions[0]!.offset;
}
