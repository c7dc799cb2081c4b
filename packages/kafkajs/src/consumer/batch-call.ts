import type { Lease, TimeSlice } from "@naru/client/parts";
import { advise, deferred, type Logger } from "@naru/runtime";
import { asyncContext } from "@naru/runtime/node";
import type {
  Batch,
  ConsumerRunConfig,
  EachBatchHandler,
  EachBatchPayload,
  EachMessageHandler,
} from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { offsetOf } from "../errors/check.ts";
import { KafkaJSError } from "../errors/error-classes.ts";
import { protocolError } from "../errors/translate.ts";
import { within } from "../within.ts";
import { batchEventOf, batchOf } from "./batch-of.ts";
import type { Commits } from "./commits.ts";
import { failureOf } from "./failures.ts";
import type { HeldPartition } from "./assigned-partition.ts";
import { MessageReader } from "./message-reader.ts";
import type { FlowControl } from "./flow-control.ts";

/** The parts of a consumer run that handler calls use. */
export interface RunParts {
  readonly link: ClusterLink;
  readonly config: ConsumerRunConfig;
  readonly flowControl: FlowControl;
  readonly commits: Commits;
  readonly lease: Lease;
  readonly slice: TimeSlice;
  readonly isRunning: () => boolean;
}

/** One call of `eachMessage` or `eachBatch`. */
interface HandlerCall {
  readonly offset: number;
  /** When the call began, or last called `heartbeat`. */
  activeMs: number;
  /** The longest time without a `heartbeat` call that exceeded the session timeout, or 0. */
  silentMs: number;
}

/** The batch that started the running code. A context for each record would be too expensive. */
export const currentCall = asyncContext<object>("kafkajs.handler");

/**
 * How long `stop` waits for the handler that called it, since that handler may be awaiting `stop`.
 */
const OWN_HANDLER_MS = 1_000;

/** For each consumer, the longest `silentMs` of a slow call that has returned. */
const longestSilencesMs = new WeakMap<ClusterLink, number>();

/** Passes one batch to the application's handler. */
export class BatchCall {
  readonly held: HeldPartition;
  /** Resolves when `stop` and rebalances no longer need to wait for this call. */
  readonly released = deferred<void>();
  readonly #parts: RunParts;
  #running: HandlerCall | undefined;
  #isAbandoned = false;
  #hasReportedStale = false;
  #hasReportedStop = false;
  #hasReportedRebalance = false;
  #hasEnded = false;

  constructor(parts: RunParts, held: HeldPartition) {
    this.#parts = parts;
    this.held = held;
  }

  /** Rejects with the handler's error. Consumption resumes after the last resolved record. */
  async run(): Promise<void> {
    const { held } = this;
    const reader = new MessageReader(held.beginBatch());
    try {
      await reader.prepare();
      await this.#yieldIfDue();
      if (this.#mayDeliver(this.#parts.link.clock.monotonicMs()))
        await currentCall.run(this, () => this.#handle(reader));
    } finally {
      held.endBatch(reader.endOffset);
      this.#hasEnded = true;
      this.released.resolve();
    }
  }

  /** Limits how long `stop` waits for this batch, whose handler has called it. */
  async limitWaitForCaller(): Promise<void> {
    await within(this.#parts.link.clock, OWN_HANDLER_MS, this.released.promise);
    this.released.resolve();
    this.warnIfAbandoned("a handler of its batch, or its timer, called stop() or disconnect()");
  }

  /** Called when the consumer stops waiting for the handler. */
  warnIfAbandoned(reason: string): void {
    if (this.#running === undefined || this.#isAbandoned) return;

    this.#isAbandoned = true;
    this.#loggerAt(this.#running.offset).warn(
      `Abandoned a running handler, because ${reason}. Its uncommitted records will be redelivered.`,
    );
  }

  /**
   * Warns where KafkaJS's session would have expired. After a slow call has returned, long jobs are
   * known to be normal, so only a call that takes twice as long is reported.
   */
  warnIfStuck(sessionTimeoutMs: number): void {
    const { link } = this.#parts;
    const call = this.#running;
    if (call === undefined) return;

    const silentMs = link.clock.monotonicMs() - call.activeMs;
    if (silentMs < sessionTimeoutMs) return;
    call.silentMs = Math.max(call.silentMs, silentMs);

    const limitMs = 2 * (longestSilencesMs.get(link) ?? 0);
    if (silentMs < limitMs) return;

    advise(
      link,
      "NARU_HANDLER_WITHOUT_HEARTBEAT",
      `A handler has neither returned nor called heartbeat() for ${sessionTimeoutMs} ms ` +
        "(sessionTimeout), and is blocking later records. Set timeouts on the calls that it " +
        "awaits, or call heartbeat() during long work.",
      { subject: String(limitMs), logger: this.#loggerAt(call.offset) },
    );
  }

  async #handle(reader: MessageReader): Promise<void> {
    const { eachMessage, eachBatch } = this.#parts.config;
    const { events, clock } = this.#parts.link;
    if (
      eachMessage &&
      !events.hasListeners("START_BATCH_PROCESS") &&
      !events.hasListeners("END_BATCH_PROCESS")
    ) {
      await this.#eachMessage(eachMessage, reader);
      return;
    }

    const batch = batchOf(this.held.assigned, reader);
    const event = batchEventOf(batch);
    const beganMs = clock.nowMs();

    events.emit("START_BATCH_PROCESS", event);
    if (batch.isEmpty()) this.held.resolve(reader.endOffset);
    else if (eachMessage) await this.#eachMessage(eachMessage, readerOf(batch));
    else await this.#eachBatch(eachBatch!, batch);
    events.emit("END_BATCH_PROCESS", { ...event, duration: clock.nowMs() - beganMs });
  }

  async #eachMessage(handler: EachMessageHandler, reader: Messages): Promise<void> {
    const {
      commits,
      slice,
      link: { clock },
    } = this.#parts;
    const { topic, partition } = this.held.assigned;

    let nowMs = clock.monotonicMs();
    for (let message = reader.next(); message !== undefined; message = reader.next()) {
      if (!this.#mayDeliver(nowMs)) return;
      const payload = { topic, partition, message, heartbeat: this.#heartbeat, pause: this.#pause };
      try {
        this.#begin(reader.offset, nowMs);
        await handler(payload);
      } catch (error) {
        throw this.#logHandlerError(error, "eachMessage", String(reader.offset));
      } finally {
        this.#end();
      }

      this.held.resolve(reader.offset + 1);
      nowMs = clock.monotonicMs();
      const isDue = commits.isAutomatic && commits.isDue(nowMs);
      if (!isDue && !slice.isSpent(nowMs)) continue;

      if (isDue) await commits.commitAutomatically();
      await this.#yieldIfDue();
      nowMs = clock.monotonicMs();
    }

    this.held.resolve(reader.endOffset);
  }

  async #eachBatch(handler: EachBatchHandler, batch: Batch): Promise<void> {
    const {
      commits,
      config,
      isRunning,
      link: { clock },
    } = this.#parts;
    const lastMessage = Number(batch.messages.at(-1)!.offset);
    const endOffset = Number(batch.lastOffset()) + 1;
    const payload: EachBatchPayload = {
      batch,
      // Resolving the last message also covers trailing markers, or the lag would never reach 0.
      resolveOffset: (rawOffset) => {
        const offset = offsetOf(rawOffset);
        this.#resolve(offset === lastMessage ? endOffset : Math.max(0, offset + 1));
      },
      heartbeat: this.#heartbeat,
      pause: this.#pause,
      commitOffsetsIfNecessary: async (offsets) => {
        if (!offsets && !commits.isDue(clock.monotonicMs())) return;
        if (this.held.assigned.isGone) throw protocolError("REBALANCE_IN_PROGRESS");
        await commits.commit(offsets?.topics);
      },
      uncommittedOffsets: commits.uncommitted,
      isRunning: () => {
        this.#hasReportedStop ||= !isRunning();
        return isRunning();
      },
      isStale: () => (this.#hasReportedStale ||= this.#isStale(clock.monotonicMs())),
    };

    try {
      this.#begin(Number(batch.messages[0]!.offset), clock.monotonicMs());
      await handler(payload);
    } catch (error) {
      throw this.#logHandlerError(error, "eachBatch", batch.firstOffset());
    } finally {
      this.#end();
    }

    // After either report, the handler is expected to have skipped the rest of the batch.
    if (this.#hasReportedStale || this.#hasReportedStop) return;
    if (!(config.eachBatchAutoResolve ?? true)) return;
    this.#warnIfInterrupted(lastMessage);
    this.#resolve(endOffset);
  }

  /** Only warns, because a handler may also finish its batch after a pause or a revocation. */
  #warnIfInterrupted(lastOffset: number): void {
    const { assigned, resolved } = this.held;
    if (resolved > lastOffset || this.#isStale(this.#parts.link.clock.monotonicMs())) return;
    if (!this.#hasReportedRebalance && !this.#parts.flowControl.isPaused(assigned)) return;

    advise(
      this.#parts.link,
      "NARU_BATCH_AUTO_RESOLVED",
      `eachBatch returned during a pause or rebalance without resolving offsets ${resolved} to ` +
        `${lastOffset}, so they were resolved automatically. If the handler can return early, ` +
        "set eachBatchAutoResolve to false to have such records redelivered. This is logged once.",
      { logger: this.#loggerAt(resolved) },
    );
  }

  #begin(offset: number, nowMs: number): void {
    this.#running = { offset, activeMs: nowMs, silentMs: 0 };
  }

  #end(): void {
    const { link } = this.#parts;
    const { silentMs } = this.#running!;
    if (silentMs > 0 && silentMs > (longestSilencesMs.get(link) ?? 0))
      longestSilencesMs.set(link, silentMs);
    this.#running = undefined;
  }

  /** An application may resolve after its handler has returned, but then only forward. */
  #resolve(offset: number): void {
    if (!this.#hasEnded || offset > this.held.resolved) this.held.resolve(offset);
  }

  #isStale(nowMs: number): boolean {
    const { flowControl, lease } = this.#parts;
    return (
      this.held.assigned.isGone || flowControl.seeks.has(this.held.name) || lease.hasLapsed(nowMs)
    );
  }

  #mayDeliver(nowMs: number): boolean {
    const { assigned } = this.held;
    return (
      this.#parts.isRunning() &&
      !assigned.isRevoked &&
      !this.#parts.flowControl.isPaused(assigned) &&
      !this.#parts.lease.blocksRecords(nowMs) &&
      !this.#isStale(nowMs)
    );
  }

  /** Heartbeats run on their own timer. This yields to it, and throws if a rebalance has begun. */
  readonly #heartbeat = async (): Promise<void> => {
    const nowMs = this.#parts.link.clock.monotonicMs();
    if (this.#running !== undefined) this.#running.activeMs = nowMs;

    const { slice, lease } = this.#parts;
    if (slice.isSpent(nowMs) || lease.blocksRecords(nowMs)) await this.#yieldIfDue();
    const mustEnd = this.held.assigned.isRevoked || lease.blocksRecords();
    if (!mustEnd || this.#hasEnded) return;

    this.#hasReportedRebalance = true;
    throw protocolError("REBALANCE_IN_PROGRESS");
  };

  readonly #pause = (): (() => void) => {
    const { topic, partition } = this.held.assigned;
    const choice = [{ topic, partitions: [partition] }];
    this.#parts.flowControl.set(choice, { isPaused: true });
    return () => this.#parts.flowControl.set(choice, { isPaused: false });
  };

  /** Yields to the event loop after a time slice, and waits for an overdue heartbeat. */
  async #yieldIfDue(): Promise<void> {
    const { slice, lease } = this.#parts;
    await lease.awaitOverdueHeartbeat();
    while (slice.isSpent()) await slice.pause();
  }

  #loggerAt(offset: number): Pick<Logger, "warn"> {
    const { topic, partition } = this.held.assigned;
    const logger = this.#parts.link.logger.namespace("Runner");
    return {
      warn: (message) => logger.warn(message, { topic, partition, offset: String(offset) }),
    };
  }

  #logHandlerError(error: unknown, handler: string, offset: string | null): unknown {
    if (error instanceof KafkaJSError) return error;
    const { topic, partition } = this.held.assigned;
    const { stack } = failureOf(error);
    this.#parts.link.logger
      .namespace("Runner")
      .error(`Error when calling ${handler}`, { topic, partition, offset, stack, error });
    return error;
  }
}

type Messages = Pick<MessageReader, "next" | "offset" | "endOffset">;

/** Returns a reader over the already decoded messages of a batch. */
function readerOf(batch: Batch): Messages {
  const messages = batch.messages.values();
  return {
    offset: -1,
    endOffset: Number(batch.lastOffset()) + 1,
    next() {
      const { value } = messages.next();
      this.offset = Number(value?.offset);
      return value;
    },
  };
}
