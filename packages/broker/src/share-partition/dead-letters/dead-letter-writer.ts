import { advise, exponentialBackoffMs, type Clock, type Logger } from "@naru/runtime";
import type { ShareGroupConfig } from "../../config/share-group-config.ts";
import { Semaphore } from "../../log/semaphore.ts";
import type { ArchivingRange } from "../record-window.ts";
import {
  buildDeadLetterBatch,
  type DeadLetterBatch,
  type DeadLetterSource,
} from "./dead-letter-batch.ts";
import type { DeadLetterFailure, DeadLetterTopics } from "./dead-letter-topics.ts";

/** The backoffs add up to two minutes, the default `delivery.timeout.ms` of a producer. */
const ATTEMPTS_MAX = 30;
const RETRY_BACKOFF = { initialMs: 100, maxMs: 5_000 };
/** Bounds the memory of all share partitions. A write holds no records between its attempts. */
const BATCHES_IN_FLIGHT_MAX = 16;

/** The dead letters that one share partition needs. */
export interface DeadLetterWrite extends DeadLetterSource {
  readonly signal: AbortSignal;
  /** Called once for each record. `failure` says why the dead letters were abandoned. */
  onFinished(ranges: readonly ArchivingRange[], failure: string | undefined): void;
}

/** The part of the writer that share partitions use. */
export type DeadLetters = Pick<DeadLetterWriter, "isEnabled" | "write">;

interface DeadLetterWriterOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly topics: DeadLetterTopics;
  configOf(groupId: string): ShareGroupConfig;
}

interface Attempt {
  readonly batch?: Omit<DeadLetterBatch, "bytes"> | undefined;
  readonly failure: DeadLetterFailure | undefined;
}

/** Writes the dead letters of share groups (KIP-1191): Kafka's ShareGroupDLQStateManager. */
export class DeadLetterWriter {
  readonly #options: DeadLetterWriterOptions;
  readonly #inFlight = new Semaphore(BATCHES_IN_FLIGHT_MAX);
  /** Each function ends the backoff of one write. */
  readonly #backoffs = new Set<() => void>();
  #isClosed = false;

  constructor(options: DeadLetterWriterOptions) {
    this.#options = options;
  }

  /** Returns whether a group gets dead letters. Warns once if share.version is too low. */
  isEnabled(groupId: string): boolean {
    const { deadLetterTopic } = this.#options.configOf(groupId);
    if (deadLetterTopic === "") return false;
    if (this.#options.topics.areSupported()) return true;

    advise(
      this.#options,
      "NARU_SHARE_DEAD_LETTERS_DISABLED",
      `share group ${groupId}: no dead letters are written to ${deadLetterTopic}, because ` +
        "share.version is below 2. Enable them with: naru feature upgrade share.version=2",
      { subject: groupId },
    );
    return false;
  }

  /** Writes dead letters in offset order. If it returns "cancelled", some remain unwritten. */
  async write(write: DeadLetterWrite): Promise<"finished" | "cancelled"> {
    let { ranges } = write;
    let recordsMax = Infinity;
    let failedCount = 0;

    while (ranges.length > 0) {
      const { batch, failure } = await this.#attempt({ ...write, ranges }, recordsMax);
      if (this.#isCancelled(write)) return "cancelled";

      failedCount = failure?.kind === "retriable" ? failedCount + 1 : 0;
      if (failedCount > 0 && failedCount < ATTEMPTS_MAX) {
        await this.#backOff(failedCount - 1, write.signal);
      } else if (failure?.kind === "records" && batch!.count > 1) {
        // One invalid record, such as one without a key in a compacted topic, fails its batch.
        recordsMax = Math.ceil(batch!.count / 2);
      } else {
        const [finished, rest] = splitAfter(ranges, lastFinishedOffset({ batch, failure }));
        ranges = rest;
        write.onFinished(finished, failure?.message);
      }
    }
    return "finished";
  }

  /** Cancels all writes. */
  close(): void {
    this.#isClosed = true;
    for (const endBackoff of this.#backoffs) endBackoff();
  }

  #isCancelled({ signal }: DeadLetterWrite): boolean {
    return this.#isClosed || signal.aborted;
  }

  /** Each attempt reads the configuration again, so an operator can switch to a working topic. */
  async #attempt(write: DeadLetterWrite, recordsMax: number): Promise<Attempt> {
    const { clock, topics } = this.#options;
    await this.#inFlight.acquire();

    try {
      if (this.#isCancelled(write)) return { failure: undefined };
      const config = this.#options.configOf(write.groupId);
      const target = await topics.resolve(config.deadLetterTopic, write.partition.index);
      if ("kind" in target) return { failure: target };

      const { bytes, ...batch } = await buildDeadLetterBatch(write, {
        timestamp: clock.nowMs(),
        copiesRecords: config.copiesDeadLetters,
        maxMessageBytes: target.maxMessageBytes,
        recordsMax,
      });
      if (this.#isCancelled(write)) return { failure: undefined };
      return { batch, failure: await topics.produce(target, bytes) };
    } finally {
      this.#inFlight.release();
    }
  }

  #backOff(attempt: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const endBackoff = (): void => {
        timer.cancel();
        this.#backoffs.delete(endBackoff);
        signal.removeEventListener("abort", endBackoff);
        resolve();
      };
      const timer = this.#options.clock.schedule(
        exponentialBackoffMs(attempt, RETRY_BACKOFF),
        endBackoff,
      );
      this.#backoffs.add(endBackoff);
      signal.addEventListener("abort", endBackoff);
    });
  }
}

/** Returns the last offset that an attempt settles. A topic-level failure settles all of them. */
function lastFinishedOffset({ batch, failure }: Attempt): number {
  return failure === undefined || failure.kind === "records" ? batch!.lastOffset : Infinity;
}

/** Splits sorted ranges into the part up to and including an offset, and the rest. */
function splitAfter(
  ranges: readonly ArchivingRange[],
  offset: number,
): [ArchivingRange[], ArchivingRange[]] {
  return [
    ranges
      .filter(({ firstOffset }) => firstOffset <= offset)
      .map((range) => ({ ...range, lastOffset: Math.min(range.lastOffset, offset) })),
    ranges
      .filter(({ lastOffset }) => lastOffset > offset)
      .map((range) => ({ ...range, firstOffset: Math.max(range.firstOffset, offset + 1) })),
  ];
}
