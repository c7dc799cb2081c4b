import { batchesIn, type ErrorName } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type {
  CoordinatorLog,
  LoadListener,
  TransactionalWrite,
} from "../coordinator/runtime/coordinator-log.ts";
import type { AppendClaim } from "../log/log.ts";
import type { AppendRequest } from "../partition/append-request.ts";
import type { Partition } from "../partition/partition.ts";

/** How long a load may hold up the event loop at a time. */
const LOAD_SLICE_MS = 5;
const ACKS_ALL = -1;
/** An idle follower fetches every 500 ms, and one that is silent for 30 s is out of sync. */
const CONFIRM_STEP_MS = 50;
const CONFIRM_MS_MAX = 30_000;

const ownRecords = { origin: "coordinator" } as const;

export interface CoordinatorLogSettings {
  /** How much of a partition is read at a time while its shard loads. */
  readonly loadBytes: () => number;
  /** `offsets.commit.timeout.ms`, for groups. */
  readonly commitTimeoutMs?: () => number;
}

/** A partition of a coordinator's topic, as its shard needs it. */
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
    return this.#partition.inSync.isEnough;
  }

  get commitTimeoutMs(): number | undefined {
    return this.#partition.inSync.isAlone ? undefined : this.#settings.commitTimeoutMs?.();
  }

  load(listener: LoadListener): () => void {
    const { logStartOffset, logEndOffset } = this.#partition.log;
    let isEnded = false;
    // The partition learns of a new leader some time before its shard is unloaded. A load must not
    // end meanwhile: it may have read records that the new leader lacks.
    const wanted = (): boolean => !isEnded && this.#isElected;
    if (logStartOffset >= logEndOffset) {
      if (wanted()) listener.end();
    } else {
      this.#read(logEndOffset, listener, wanted)
        .then(() => {
          if (wanted()) listener.end();
        })
        // Also an error of the callback at the end, which nobody else would get.
        .catch((error: unknown) => {
          if (wanted()) listener.failed(error);
        });
    }
    return () => {
      isEnded = true;
    };
  }

  writeError(write: TransactionalWrite): ErrorName {
    const partition = this.#partition;
    // Both are as if they had been refused on append, but that nothing must be loaded again.
    if (!partition.isLeader) return "NOT_COORDINATOR";
    const { transactions } = partition.log;
    return write.kind === "marker"
      ? transactions.markerError(write.marker, claimOf(write))
      : transactions.recordsError(write.transaction, claimOf(write));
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
    partition.append(write === undefined ? request : { ...request, ...claimOf(write) });
  }

  confirmLeader(done: (isLeader: boolean) => void): void {
    const askedMs = this.#clock.monotonicMs();
    const look = (): void => {
      if (!this.#isElected || this.#clock.monotonicMs() > askedMs + CONFIRM_MS_MAX) done(false);
      else if (this.#partition.inSync.allFollowAfter(askedMs)) done(true);
      else this.#clock.schedule(CONFIRM_STEP_MS, look);
    };
    look();
  }

  get #isElected(): boolean {
    return this.#partition.isLeader && this.#partition.leaderEpoch === this.#leaderEpoch;
  }

  async #read(endOffset: number, listener: LoadListener, wanted: () => boolean): Promise<void> {
    const clock = this.#clock;
    const { log } = this.#partition;
    // Appends of an earlier load of this shard may not be synced yet. They count only once they are
    // durable.
    if (log.syncedEndOffset < endOffset) await log.sync();
    let offset = log.logStartOffset;
    let sliceMs = clock.monotonicMs();
    while (offset < endOffset) {
      const before = offset;
      const read = await this.#partition.read({
        startOffset: offset,
        maxOffset: endOffset,
        maxBytes: this.#settings.loadBytes(),
        minOneBatch: true,
      });
      try {
        for (const chunk of read.chunks) {
          for (const batch of batchesIn(chunk)) {
            if (!wanted()) return;
            offset = batch.nextOffset;
            listener.batches(batch.batchBytes);
            if (clock.monotonicMs() - sliceMs < LOAD_SLICE_MS) continue;
            await clock.after(0);
            sliceMs = clock.monotonicMs();
          }
        }
      } finally {
        read.release();
      }
      // The load must start again. Skipping ahead could miss the tombstone of a replayed record.
      if (offset < log.logStartOffset) throw new Error("records were deleted during the load.");
      if (offset === before) break;
    }
    // What was read counts once every replica in sync has it: it may still be taken back.
    await this.#partition.highWatermarkAt(endOffset);
  }
}

/** The options of the append, beside its bytes. */
function claimOf(write: TransactionalWrite): AppendClaim & { readonly origin: "coordinator" } {
  return write.kind === "marker"
    ? { ...ownRecords, transactionVersion: write.marker.transactionVersion }
    : { ...ownRecords, verificationGuard: write.transaction.verificationGuard };
}
