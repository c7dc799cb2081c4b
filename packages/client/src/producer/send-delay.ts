import { messageOf } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";

/** The known reason that records have not been delivered. */
export interface SendDelay {
  /** A sentence with a leading space, to append to an error message. Empty if none is known. */
  readonly text: string;
  readonly cause?: unknown;
}

/** Returns the last error of a partition or of the cluster, or else the pending connections. */
export function sendDelayOf(cluster: Cluster, partitionError?: unknown): SendDelay {
  if (partitionError !== undefined)
    return { text: ` Last error: ${messageOf(partitionError)}`, cause: partitionError };

  const { connectingAddresses } = cluster;
  const { outage } = cluster.health;
  if (outage !== undefined)
    return { text: ` The cluster is unreachable: ${outage.message}`, cause: outage };

  if (connectingAddresses.length === 0) return { text: "" };
  return { text: ` The client is still connecting to ${connectingAddresses.join(", ")}.` };
}

/** Returns the last error of a partition with queued batches, of these topics or of any topic. */
export function queuedPartitionError(
  accumulator: RecordAccumulator,
  topics?: ReadonlySet<unknown>,
): unknown {
  return accumulator.queuedPartitions
    .toArray()
    .find(({ topic, lastError }) => lastError !== undefined && topics?.has(topic) !== false)
    ?.lastError;
}
