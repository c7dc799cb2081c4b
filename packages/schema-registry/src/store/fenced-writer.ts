// Serializes the writes of all registry instances through one Kafka transactional id.
//
//   begin     a new producer fences the previous writer and ends its open transaction
//   decide    compute the records from the replayed state
//   append    send the records, which are not yet visible
//   verify    replay up to the first record; if the state changed since the decision, start over
//   commit    then replay the records, so that every instance can read them before the response
//
// A committed change was therefore decided on exactly the records that precede it in the log. This
// does not protect against an unclean leader election, or against a registry that writes to the
// same topic without this protocol.
import type { Kafka, Producer, Transaction } from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { abortable } from "@naru/client/tools";
import { exponentialBackoffMs, isMarkedRetriable, messageOf } from "@naru/runtime";
import { isRejection } from "../registry-error.ts";
import type { SchemaRecord } from "./schema-records.ts";
import type { TopicReader } from "./topic-reader.ts";

const RETRY_BACKOFF = { initialMs: 50, maxMs: 2_000 };
const REPLAY_BACKOFF = { initialMs: 1, maxMs: 100 };
const TRANSACTION_TIMEOUT_MS = 30_000;
/** Instances fence each other routinely, so a failing write is logged only after this time. */
const WARN_AFTER_MS = 10_000;

/** The records that a request writes, and its response once they are committed. */
export interface Change<Result> {
  readonly records: readonly SchemaRecord[];
  readonly result: Result;
}

/** Computes a change from the current state. May be called several times. */
export type ComputeChange<Result> = () => Change<Result>;

interface Write<Result> {
  readonly computeChange: ComputeChange<Result>;
  readonly signal: AbortSignal;
  /** The last attempt that reached its commit. */
  sent?: { readonly offset: number; readonly result: Result; isCommitted: boolean };
}

/** Writes one change at a time to the schemas topic. */
export class FencedWriter {
  readonly #kafka: Kafka;
  readonly #topic: string;
  readonly #reader: TopicReader;
  readonly #outages: OutageLog;
  #producer: Producer | undefined;
  /** The duration of the last write that had to fence another writer first. */
  #takeoverMs = 0;

  constructor(kafka: Kafka, topic: string, reader: TopicReader) {
    this.#kafka = kafka;
    this.#topic = topic;
    this.#reader = reader;
    this.#outages = new OutageLog(kafka.logger);
  }

  /** Retries until the change is committed or rejected, or until the signal aborts. */
  async write<Result>(computeChange: ComputeChange<Result>, signal: AbortSignal): Promise<Result> {
    const { runtime, logger } = this.#kafka;
    const write: Write<Result> = { computeChange, signal };
    const operation = `Writing to ${this.#topic}`;
    const warnAtMs = runtime.clock.monotonicMs() + WARN_AFTER_MS;

    for (let retryIndex = 0; ; retryIndex += 1) {
      const isTakeover = this.#producer === undefined;
      const startMs = runtime.clock.monotonicMs();
      try {
        const outcome = await abortable({ signal }, () => this.#attempt(write));
        if (isTakeover) this.#takeoverMs = runtime.clock.monotonicMs() - startMs;
        if (outcome !== undefined) {
          this.#outages.recovered(operation);
          return outcome.result;
        }
      } catch (error) {
        if (isRejection(error) && !signal.aborted) throw error;
        void this.#producer?.close({ timeoutMs: 0 }).catch(() => undefined);
        this.#producer = undefined;
        if (runtime.clock.monotonicMs() >= warnAtMs && this.#outages.isNew(operation, error))
          logger.warn(`${operation} failed: ${messageOf(error)}`);
        if (!isRetried(error)) throw error;
      }

      // Gives the other instance time to complete its write, so that a busy instance cannot starve
      // it. A new instance has completed no takeover, and can only measure its failed attempt.
      const attemptMs = runtime.clock.monotonicMs() - startMs;
      const yieldMs = Math.min(Math.max(2 * this.#takeoverMs, attemptMs), RETRY_BACKOFF.maxMs);
      const jitterMs = runtime.random.next() * exponentialBackoffMs(retryIndex, RETRY_BACKOFF);
      await runtime.clock.after(yieldMs + jitterMs, signal);
    }
  }

  /** Returns undefined if the decision was based on outdated state. */
  async #attempt<Result>(write: Write<Result>): Promise<{ result: Result } | undefined> {
    this.#producer ??= this.#kafka.producer({
      transactionalId: `naru-schema-registry-${this.#topic}`,
      // Any instance may take over the id, and each write checks that it has the latest state.
      recoverExpiredTransactionalId: true,
      transactionTimeoutMs: TRANSACTION_TIMEOUT_MS,
      lingerMs: 0,
    });
    const transaction = await this.#producer.beginTransaction({ signal: write.signal });
    try {
      return await this.#transact(transaction, write);
    } catch (error) {
      // A fenced send fails with a protocol error, which only the transaction marks as retriable.
      throw transaction.error ?? error;
    } finally {
      // The abort fails after a commit and after fencing, both of which are expected.
      await transaction.abort().catch(() => undefined);
    }
  }

  async #transact<Result>(
    transaction: Transaction,
    write: Write<Result>,
  ): Promise<{ result: Result } | undefined> {
    const { signal } = write;
    const reader = this.#reader;
    const topic = this.#topic;
    if (write.sent !== undefined) await this.#replayTo(write.sent.offset + 1, signal);
    if (write.sent?.isCommitted) return write.sent;

    await reader.catchUp();
    const { revision } = reader.state;
    const { records, result } = write.computeChange();
    if (records.length === 0) return { result };

    const sent = await transaction.send(
      reader.state.withRepairs(records).map((record) => ({ ...record, topic, partition: 0 })),
    );
    const { offset } = sent.at(0)!;
    await this.#replayTo(offset, signal);
    if (reader.state.revision !== revision || reader.position !== offset) return undefined;

    signal.throwIfAborted();
    write.sent = { offset, result, isCommitted: false };
    reader.watchedRecord = write.sent;
    await transaction.commit();
    await this.#replayTo(offset + 1, signal);
    return write.sent.isCommitted ? write.sent : undefined;
  }

  /** Transaction markers are written after the coordinator responds, so this may need to poll. */
  async #replayTo(offset: number, signal: AbortSignal): Promise<void> {
    for (let attempt = 0; this.#reader.position < offset; attempt += 1) {
      if (attempt > 0)
        await this.#kafka.runtime.clock.after(
          exponentialBackoffMs(attempt - 1, REPLAY_BACKOFF),
          signal,
        );
      await this.#reader.catchUp();
    }
  }
}

function isRetried(error: unknown): boolean {
  return isMarkedRetriable(error) || (error as { code?: string }).code === "PRODUCER_FENCED";
}
