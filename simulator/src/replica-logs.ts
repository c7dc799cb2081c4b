import { batchesIn, readRecords, type LogRecord, type RecordBatch } from "@naru/protocol";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import { readTransactionMarker } from "../../packages/broker/src/log/transaction-marker.ts";
import { isInternalTopic } from "../../packages/broker/src/metadata/internal-topics.ts";
import type { Findings } from "./checkers.ts";
import { BROKERS, type SimulatedCluster } from "./simulated-cluster.ts";
import { PARTITIONS } from "./workloads/workload.ts";

/**
 * Checks that the replicas of each partition have byte-identical batches. A broker at its disk
 * reserve compacts its internal topics, whose replicas must then have the same latest values.
 */
export async function differingReplicas(
  cluster: SimulatedCluster,
  topics: readonly string[],
): Promise<Findings> {
  const compare = (): Findings => topics.flatMap((topic) => differences(cluster, topic));
  const before = compare();
  if (before.length === 0) return [];
  // Compares again later, because a coordinator's latest write may not be replicated yet.
  await cluster.sim.clock.after(5_000);
  return compare().filter((finding) => before.includes(finding));
}

function differences(cluster: SimulatedCluster, topic: string): Findings {
  const findings: Findings = [];
  for (const partition of PARTITIONS) {
    const directory = `/data/${topic}-${partition}`;
    const logs = BROKERS.map((name) => storedBatches(cluster.disk(name), directory));
    const isCompacted = isInternalTopic(topic) && logs.some(hasOffsetGaps);

    const [first, ...others] = logs.map(isCompacted ? latestValuesOf : bytesOf);
    for (const [index, other] of others.entries()) {
      const at = first!.findIndex((batch, number) => batch !== other[number]);
      if (at === -1 && first!.length === other.length) continue;
      findings.push(
        `replicas differ: ${topic}-${partition} on ${BROKERS[0]} and ${BROKERS[index + 1]}, ` +
          `first at ${isCompacted ? "key" : "batch"} ${at === -1 ? first!.length : at}.`,
      );
    }
  }
  return findings;
}

function hasOffsetGaps(batches: readonly RecordBatch[]): boolean {
  const recordCount = batches.reduce((sum, { count }) => sum + count, 0);
  return recordCount < (batches.at(-1)?.nextOffset ?? 0);
}

function bytesOf(batches: readonly RecordBatch[]): string[] {
  return batches.map(({ batchBytes }) => base64(batchBytes));
}

/** Returns the last record of each key that is neither aborted nor deleted, newest first. */
function latestValuesOf(batches: readonly RecordBatch[]): string[] {
  const latest = new Map<string, LogRecord>();
  const isAborted = new Map<number, boolean>();

  for (const batch of batches.toReversed()) {
    if (batch.isControl)
      isAborted.set(batch.producerId, readTransactionMarker(batch)?.isAbort === true);
    if (batch.isControl || isAborted.get(batch.producerId) === true) continue;

    for (const record of readRecords(batch).toReversed()) {
      const key = base64(record.key!);
      if (!latest.has(key)) latest.set(key, record);
    }
  }

  return [...latest].flatMap(([key, { offset, value }]) =>
    value === null ? [] : `${offset} ${key} ${base64(value)}`,
  );
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64");
}

/** Returns the batches in the segment files of a partition directory. */
export function storedBatches(disk: SimulatedDisk, directory: string): RecordBatch[] {
  const segments = disk.list(directory).filter(({ name }) => name.endsWith(".log"));
  return segments.flatMap(({ name }) => [
    ...batchesIn(disk.readWhole(`${directory}/${name}`, Number.MAX_SAFE_INTEGER)),
  ]);
}
