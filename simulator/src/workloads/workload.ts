import type { Kafka, NewTopic } from "@naru/client";
import type { Findings, ConsumedRecord } from "../checkers.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

export const PARTITIONS = [0, 1, 2];
/** A client timeout that is longer than any recoverable outage. */
export const RECOVERY_TIMEOUT_MS = 600_000;
export const longTimeouts = { defaultApiTimeoutMs: RECOVERY_TIMEOUT_MS, requestTimeoutMs: 5_000 };
/** The machines of the clients. */
export const CLIENTS = ["writer", "reader", "copier"];

/** The simulation context that a workload runs in. */
export interface WorkloadContext {
  readonly cluster: SimulatedCluster;
  /** Aborts when the faults end. */
  readonly faultsEnded: AbortSignal;
  /** Aborts at the deadline after the faults, when unfinished work counts as missing. */
  readonly deadline: AbortSignal;
  /** Matches the names of the faults to inject. Undefined allows all. */
  readonly faults?: RegExp | undefined;
  /**
   * Whether reassignments may be cancelled. As in Kafka, that can leave a record on a single disk,
   * so such a run has no disk damage.
   */
  readonly cancelsMoves?: boolean;
  readonly report: (line: string) => void;
}

/** A set of clients that run during the faults, and the checks of their guarantees. */
export interface Workload {
  readonly topics: readonly NewTopic[];
  /** Called once the topics exist, before the faults begin. */
  prepare?(kafka: Kafka): Promise<void>;
  run(): Promise<unknown>;
  /** Checks the invariants after all faults are healed and all replicas are in sync. */
  check(kafka: Kafka): Promise<Findings>;
}

/** Returns the committed records of a topic, sorted by partition and offset. */
export async function readAll(kafka: Kafka, topic: string): Promise<ConsumedRecord[]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const reads: ConsumedRecord[] = [];
  for await (const { partition, offset, value } of consumer.records({ until: "end" })) {
    reads.push({ partition, offset, value: String(value) });
  }
  return reads.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset);
}

/** Consumes the committed records of a topic continuously, until the faults end. */
export async function tailTopic(
  { cluster, faultsEnded }: WorkloadContext,
  topic: string,
  onRecord: (read: ConsumedRecord) => void,
): Promise<void> {
  await using kafka = cluster.kafka("reader", longTimeouts);
  const consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
    clientRack: "b1",
    fetchMaxWaitMs: 3_000,
  });
  faultsEnded.addEventListener("abort", () => consumer.stop());
  for await (const { partition, offset, value } of consumer)
    onRecord({ partition, offset, value: String(value) });
}
