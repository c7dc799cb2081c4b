import type { Kafka, NewTopic } from "@naru/client";
import type { Findings, Read } from "../checkers.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

export const PARTITIONS = [0, 1, 2];
/** Everything that comes back by itself has come back by then. */
export const PATIENCE_MS = 600_000;
export const patient = { defaultApiTimeoutMs: PATIENCE_MS, requestTimeoutMs: 5_000 };
/** The machines of the clients. */
export const CLIENTS = ["writer", "reader", "copier"];

/** The run that a workload is part of. */
export interface Stage {
  readonly cluster: SimulatedCluster;
  /** Aborts when the faults end. */
  readonly calm: AbortSignal;
  /** Aborts so long after it that unfinished work counts as missing. */
  readonly over: AbortSignal;
  /** The names of the faults that may come; undefined for all. */
  readonly faults?: RegExp | undefined;
  /**
   * Whether moves are cancelled. As in Kafka, that can leave a record on a single disk, so no disk
   * is damaged in such a run.
   */
  readonly cancelsMoves?: boolean;
  readonly tell: (line: string) => void;
}

/** Clients that work under the faults, and the promises that were made to them. */
export interface Workload {
  readonly topics: readonly NewTopic[];
  /** Called once the topics exist, before the faults begin. */
  prepare?(kafka: Kafka): Promise<void>;
  run(): Promise<unknown>;
  /** Called when all is healed and in sync. */
  check(kafka: Kafka): Promise<Findings>;
}

/** The committed records of a topic, by partition and offset. */
export async function readAll(kafka: Kafka, topic: string): Promise<Read[]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const reads: Read[] = [];
  for await (const { partition, offset, value } of consumer.records({ until: "end" })) {
    reads.push({ partition, offset, value: String(value) });
  }
  return reads.toSorted((a, b) => a.partition - b.partition || a.offset - b.offset);
}

/** Reads the committed records of a topic as they come, until the faults end. */
export async function follow(
  { cluster, calm }: Stage,
  topic: string,
  take: (read: Read) => void,
): Promise<void> {
  await using kafka = cluster.kafka("reader", patient);
  const consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
    clientRack: "b1",
    fetchMaxWaitMs: 3_000,
  });
  calm.addEventListener("abort", () => consumer.stop());
  for await (const { partition, offset, value } of consumer)
    take({ partition, offset, value: String(value) });
}
