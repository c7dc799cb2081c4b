import { batchesIn, type ErrorName } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type {
  CoordinatorLog,
  LoadListener,
  TransactionalWrite,
} from "../coordinator/runtime/coordinator-log.ts";
import type { AppendMetadata } from "../log/log.ts";
import { ACKS_ALL, type AppendRequest } from "../partition/append-request.ts";
import { waitForHighWatermark } from "../partition/wait-for-high-watermark.ts";
import type { Partition } from "../partition/partition.ts";

/** Maximum time for which a load blocks the event loop before yielding. */
const LOAD_SLICE_MS = 5;
/**
 * Polling for `confirmLeader`. An idle follower fetches every 500 ms, and leaves the ISR at 30 s.
 */
const CONFIRM_STEP_MS = 50;
const CONFIRM_MS_MAX = 30_000;

const coordinatorOrigin = { origin: "coordinator" } as const;

export interface CoordinatorLogSettings {
  /** Maximum bytes per read while a shard is loading. */
  readonly loadBytes: () => number;
  /** `offsets.commit.timeout.ms`, for groups. */
  readonly commitTimeoutMs?: () => number;
}

/** Implements a coordinator shard's log on top of a partition of its internal topic. */
export class PartitionCoordinatorLog implements CoordinatorLog {
  readonly #partition: Partition;
  readonly #clock: Clock;
  readonly #settings: CoordinatorLogSettings;
  /** The epoch in which this broker was elected for the shard. */
  readonly #leaderEpoch: number;

  constructor(options: { partition: Partition; clock: Clock } & CoordinatorLogSettings) {
    this.#partition = options.partition;
    this.#clock = options.clock;
    this.#settings = options;
    this.#leaderEpoch = options.partition.leaderEpoch;
  }

  get batchBytesMax(): number {
    const { maxMessageBytes, segmentBytes } = this.#partition.log.config;
    return Math.min(maxMessageBytes, segmentBytes);
  }

  get isWritable(): boolean {
    return !this.#partition.inSync.isUnderMinIsr;
  }

  get commitTimeoutMs(): number | undefined {
    return this.#partition.inSync.hasFollowers ? this.#settings.commitTimeoutMs?.() : undefined;
  }

  load(listener: LoadListener): () => void {
    const { logStartOffset, logEndOffset } = this.#partition.log;
    let isCancelled = false;
    // The partition sees a leader change before its shard is unloaded. A load must not complete in
    // that window, because it may have read records that the new leader lacks.
    const shouldContinue = (): boolean => !isCancelled && this.#isElected;

    if (logStartOffset >= logEndOffset) {
      if (shouldContinue()) listener.onEnd();
    } else {
      this.#read(logEndOffset, listener, shouldContinue)
        .then(() => {
          if (shouldContinue()) listener.onEnd();
        })
        // Also catches errors thrown by `listener.end`, which would otherwise be unhandled.
        .catch((error: unknown) => {
          if (shouldContinue()) listener.onError(error);
        });
    }

    return () => {
      isCancelled = true;
    };
  }

  writeError(write: TransactionalWrite): ErrorName {
    const partition = this.#partition;
    // An append would fail with the same errors, but would also force the shard to reload.
    if (!partition.isLeader) return "NOT_COORDINATOR";
    const { transactions } = partition.log;
    return write.kind === "marker"
      ? transactions.markerError(write.marker, appendOptionsOf(write))
      : transactions.recordsError(write.transaction, appendOptionsOf(write));
  }

  append(bytes: Uint8Array, done: (error: ErrorName) => void, write?: TransactionalWrite): void {
    const partition = this.#partition;
    if (!partition.isLeader) return done("NOT_LEADER_OR_FOLLOWER");
    const request: AppendRequest = {
      bytes,
      requiredAcks: ACKS_ALL,
      awaitsReplicas: this.#settings.commitTimeoutMs !== undefined,
      origin: "coordinator",
      done: (outcome) => done(outcome),
    };
    partition.append(write === undefined ? request : { ...request, ...appendOptionsOf(write) });
  }

  confirmLeader(done: (isLeader: boolean) => void): void {
    const startMs = this.#clock.monotonicMs();
    const check = (): void => {
      if (!this.#isElected || this.#clock.monotonicMs() > startMs + CONFIRM_MS_MAX) done(false);
      else if (this.#partition.inSync.allFetchedAfter(startMs)) done(true);
      else this.#clock.schedule(CONFIRM_STEP_MS, check);
    };
    check();
  }

  get #isElected(): boolean {
    return this.#partition.isLeader && this.#partition.leaderEpoch === this.#leaderEpoch;
  }

  async #read(
    endOffset: number,
    listener: LoadListener,
    shouldContinue: () => boolean,
  ): Promise<void> {
    const clock = this.#clock;
    const { log } = this.#partition;
    // A previous instance of this shard may have left unsynced appends. Make them durable before
    // loading them.
    if (log.syncedEndOffset < endOffset) await log.sync();

    let offset = log.logStartOffset;
    let lastYieldMs = clock.monotonicMs();
    while (offset < endOffset) {
      const previousOffset = offset;
      const read = await this.#partition.read({
        startOffset: offset,
        maxOffset: endOffset,
        maxBytes: this.#settings.loadBytes(),
        minOneBatch: true,
      });
      try {
        for (const chunk of read.chunks) {
          for (const batch of batchesIn(chunk)) {
            if (!shouldContinue()) return;
            offset = batch.nextOffset;
            listener.onBatches(batch.batchBytes);
            if (clock.monotonicMs() - lastYieldMs < LOAD_SLICE_MS) continue;
            await clock.after(0);
            lastYieldMs = clock.monotonicMs();
          }
        }
      } finally {
        read.release();
      }

      // The load must start again. Skipping ahead could miss the tombstone of a replayed record.
      if (offset < log.logStartOffset) throw new Error("records were deleted during the load.");
      if (offset === previousOffset) break;
    }

    // Wait until the loaded records are committed, because they could still be truncated.
    await waitForHighWatermark(this.#partition, endOffset);
  }
}

/** Returns the append options for a transactional write. */
function appendOptionsOf(
  write: TransactionalWrite,
): AppendMetadata & { readonly origin: "coordinator" } {
  return write.kind === "marker"
    ? { ...coordinatorOrigin, transactionVersion: write.marker.transactionVersion }
    : { ...coordinatorOrigin, verificationGuard: write.transaction.verificationGuard };
}
