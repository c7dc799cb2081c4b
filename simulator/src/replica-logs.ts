import { batchesIn, type RecordBatch } from "@naru/protocol";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import type { Findings } from "./checkers.ts";
import { BROKERS, type SimulatedCluster } from "./simulated-cluster.ts";
import { PARTITIONS } from "./workloads/workload.ts";

/** Checks that the replicas of each partition have byte-identical batches. */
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
    const folder = `/data/${topic}-${partition}`;
    const [first, ...others] = BROKERS.map((name) => batchesOf(cluster.disk(name), folder));
    for (const [index, other] of others.entries()) {
      const at = first!.findIndex((batch, number) => batch !== other[number]);
      if (at === -1 && first!.length === other.length) continue;
      findings.push(
        `replicas differ: ${topic}-${partition} on ${BROKERS[0]} and ${BROKERS[index + 1]}, ` +
          `first at batch ${at === -1 ? first!.length : at}.`,
      );
    }
  }
  return findings;
}

function batchesOf(disk: SimulatedDisk, folder: string): string[] {
  return storedBatches(disk, folder).map(({ batchBytes }) =>
    Buffer.from(batchBytes).toString("base64"),
  );
}

/** Returns the batches in the segment files of a partition directory. */
export function storedBatches(disk: SimulatedDisk, folder: string): RecordBatch[] {
  const segments = disk.list(folder).filter(({ name }) => name.endsWith(".log"));
  return segments.flatMap(({ name }) => [
    ...batchesIn(disk.readWhole(`${folder}/${name}`, Number.MAX_SAFE_INTEGER)),
  ]);
}
