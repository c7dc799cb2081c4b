import { batchesIn } from "@naru/protocol";
import type { FetchResponsePartitionData } from "@naru/protocol/messages/fetch";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { offsetAt, type PartitionName, readAll } from "@naru/harness/wire/topic";
import { lineOf } from "./sample-batches.ts";

const EARLIEST = -2;
const FETCH_BYTES = 1_000_000;

/** Returns the records and aborted transactions of all non-internal topics, as sorted lines. */
export async function contentsOf(connection: WireConnection): Promise<string[]> {
  const metadata = await connection.response(calls.metadata, 8, { topics: null });
  const lines: string[] = [];
  for (const { name, isInternal, partitions } of metadata.topics) {
    if (isInternal) continue;
    for (const { partitionIndex: partition } of partitions) {
      const at = { topic: name!, partition };
      const start = await offsetAt(connection, at, EARLIEST);
      lines.push(`${name}-${partition} begins at ${start}`);
      for (const record of await readAll(connection, at, start)) {
        lines.push(`${name}-${partition} ${lineOf(record)}`);
      }
      lines.push(...(await transactionsOf(connection, at, start)));
    }
  }
  return lines.toSorted();
}

async function transactionsOf(
  connection: WireConnection,
  at: PartitionName,
  start: number,
): Promise<string[]> {
  const aborted = new Set<number>();
  for (let offset = start; ;) {
    // A fetch may stop at a segment boundary, and lists only the aborted transactions up to there.
    const fetched = await fetchCommitted(connection, at, offset);
    for (const { firstOffset } of fetched.abortedTransactions ?? []) aborted.add(firstOffset);
    const batches = [...batchesIn(fetched.records ?? new Uint8Array(0))];
    const next = batches.at(-1)?.nextOffset ?? offset;
    if (next === offset) {
      const { lastStableOffset, highWatermark } = fetched;
      const ends = `is stable up to ${lastStableOffset} and ends at ${highWatermark}`;
      const names = aborted.size === 0 ? "nothing" : [...aborted].join(", ");
      return [`${at.topic}-${at.partition} ${ends}; aborted: ${names}`];
    }
    offset = next;
  }
}

async function fetchCommitted(
  connection: WireConnection,
  { topic, partition }: PartitionName,
  fetchOffset: number,
): Promise<FetchResponsePartitionData> {
  const partitions = [{ partition, fetchOffset, partitionMaxBytes: FETCH_BYTES }];
  const response = await connection.response(calls.fetch, 12, {
    maxWaitMs: 0,
    minBytes: 0,
    maxBytes: FETCH_BYTES,
    isolationLevel: 1,
    topics: [{ topic, partitions }],
  });
  return response.responses[0]!.partitions[0]!;
}
