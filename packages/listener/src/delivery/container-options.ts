import type { ConsumerOptions, Kafka } from "@naru/client";
import type { Emitter, ListenerEvents } from "../events.ts";
import type { OffsetTransactions } from "./offset-commits.ts";
import type { Ordering } from "./partition-worker.ts";
import type { Process } from "./work-queue.ts";

/** What a container is made of: whose records, how many at once, and what becomes of each. */
export interface ContainerOptions {
  /** For messages to an operator. */
  readonly name: string;
  readonly kafka: Kafka;
  readonly consumer: ConsumerOptions;
  readonly concurrency: number;
  readonly ordering: Ordering;
  /** One delivery for all records of a batch. */
  readonly isBatch: boolean;
  readonly commitIntervalMs: number;
  /** Over all partitions: each has its part. */
  readonly maxBufferedBytes: number;
  readonly process: Process;
  /** Where `process` works in transactions. */
  readonly transactions?: OffsetTransactions | undefined;
  readonly events: Emitter<ListenerEvents>;
}
