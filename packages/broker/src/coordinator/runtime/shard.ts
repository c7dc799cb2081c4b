import {
  RecordBatchBuilder,
  buildEndTransactionBatch,
  type BatchOptions,
  type ErrorName,
} from "@naru/protocol";
import {
  assert,
  exponentialBackoffMs,
  isError,
  type Clock,
  type Logger,
  type Timer as ClockTimer,
} from "@naru/runtime";
import type {
  EndMarker,
  BatchTransaction,
  CoordinatorLog,
  TransactionalWrite,
} from "./coordinator-log.ts";
import type { CoordinatorMachine } from "./coordinator-machine.ts";
import { LogReplay } from "./log-replay.ts";
import { ShardTimers } from "./shard-timers.ts";
import { Step, type Reply, type ReplyTo } from "./step.ts";

/** The states of a shard, each with its valid previous states. */
export const shardPreviousStates = {
  unloaded: ["loading", "active", "failed"],
  loading: ["unloaded", "failed"],
  active: ["loading"],
  failed: ["loading", "active"],
} as const satisfies Record<string, readonly string[]>;
export type ShardState = keyof typeof shardPreviousStates;

/** Exponential backoff before a failed shard reloads its log. */
const RELOAD_BACKOFF = { initialMs: 100, maxMs: 60_000 };

/** The context of an operation: the state that it reads and the step that collects its results. */
export interface ShardContext<State, Step> {
  readonly state: State;
  readonly step: Step;
}

/** A request to a shard: the operation to run and the callbacks for its response. */
export interface ShardRequest<State, Rec, Timer, Response, Effect = never> {
  run(context: ShardContext<State, Step<Rec, Timer, Effect>>, to: ReplyTo<Response>): void;
  /** Builds the response for a request that the shard cannot run or complete. */
  errorResponse(error: ErrorName): Response;
  /** Called exactly once with the response. */
  done(response: Response): void;
  /** The transaction that the records belong to, if any. */
  readonly transaction?: BatchTransaction | undefined;
  /**
   * Whether the operation's only purpose is to write records. If so, it is rejected before it runs
   * when too few replicas are in sync.
   */
  readonly onlyWrites?: boolean;
  /**
   * Selects the records that the response depends on. Defaults to all. An operation that writes
   * nothing waits only for these, so heartbeats continue while offset commits wait for replication.
   */
  readonly dependsOn?: ((record: Rec) => boolean) | undefined;
  /**
   * Returns whether the request refers to state that this shard lacks. A newer coordinator may have
   * that state, so the response is sent only after this broker confirms that it is still the
   * leader.
   */
  readonly isAhead?: ((state: State) => boolean) | undefined;
}

export interface ShardOptions<State, Rec, Timer, Effect = never> {
  readonly name: string;
  readonly log: CoordinatorLog;
  readonly clock: Clock;
  readonly logger: Logger;
  newMachine(): CoordinatorMachine<State, Rec, Timer, Effect>;
  /** Performs an effect of an operation, once its records are durable. */
  performEffect?(effect: Effect): void;
}

/**
 * One partition of a coordinator's topic: a state machine and the log from which it is rebuilt.
 *
 * Operations run one at a time. An operation's records are replayed immediately and appended as one
 * batch. Its responses and effects, and those of all later operations, wait until that batch is
 * durable. Operations cannot be rolled back, so if an append fails, the machine is discarded and
 * rebuilt from the log.
 */
export class Shard<State, Rec, Timer, Effect = never> {
  readonly #options: ShardOptions<State, Rec, Timer, Effect>;
  readonly #batches = new RecordBatchBuilder(1024);
  readonly #timers: ShardTimers<Timer>;
  /** Requests that have not received a response yet. */
  readonly #pendingRequests = new Set<PendingRequest>();
  /**
   * Batches that are not durable yet, oldest first, with the replies and effects that wait for
   * each.
   */
  #appends: Append<Rec, Effect>[] = [];
  #state: ShardState = "unloaded";
  #machine: CoordinatorMachine<State, Rec, Timer, Effect>;
  #cancelLoad: (() => void) | undefined;
  #reloadTimer: ClockTimer | undefined;
  /** The number of consecutive failed loads. */
  #failedLoads = 0;
  /** The outcome of the last append, so that a repeated error is logged only once. */
  #lastOutcome: ErrorName = "NONE";

  constructor(options: ShardOptions<State, Rec, Timer, Effect>) {
    this.#options = options;
    this.#machine = options.newMachine();
    this.#timers = new ShardTimers(options.clock, (timer) => this.#onExpired(timer));
  }

  get state(): ShardState {
    return this.#state;
  }

  /** The machine, if the shard is active. Its state may include records that are not durable. */
  get machine(): CoordinatorMachine<State, Rec, Timer, Effect> | undefined {
    return this.#state === "active" ? this.#machine : undefined;
  }

  /** Loads the log and then becomes active. Does nothing if the shard is loading or active. */
  load(): void {
    if (this.#state !== "unloaded" && this.#state !== "failed") return;

    this.#transitionTo("loading");
    const { log, logger, clock, name } = this.#options;
    const startMs = clock.monotonicMs();
    const replay = new LogReplay(this.#machine);

    this.#cancelLoad = log.load({
      onBatches: (bytes) => replay.replayBatches(bytes),
      onEnd: () => {
        this.#transitionTo("active");
        const { recordCount, skippedCount } = replay;
        if (recordCount + skippedCount > 0) {
          const ms = Math.round(clock.monotonicMs() - startMs);
          const skipped = skippedCount > 0 ? `, skipped ${skippedCount} of unsupported types` : "";
          logger.info(`${name}: loaded ${recordCount} records in ${ms} ms${skipped}.`);
        }

        // A load counts as failed until its first operation has succeeded.
        this.#failedLoads += 1;
        this.#runOperation((step) => this.#machine.onLoaded(step));
        if (this.#state === "active") this.#failedLoads = 0;
      },
      onError: (error) => {
        if (this.#failedLoads === 0)
          logger.error(`${name}: loading failed and will be retried: ${String(error)}`);
        this.#failedLoads += 1;
        this.#fail("COORDINATOR_LOAD_IN_PROGRESS");
      },
    });
  }

  /** Unloads the shard on leadership loss or shutdown. Pending requests get NOT_COORDINATOR. */
  unload(): void {
    if (this.#state === "unloaded") return;
    this.#reloadTimer?.cancel();
    this.#discardState("unloaded", "NOT_COORDINATOR");
  }

  run<Response>(request: ShardRequest<State, Rec, Timer, Response, Effect>): void {
    const { transaction } = request;
    const write = transaction === undefined ? undefined : transactionalWriteOf(transaction);
    const isRejected = request.onlyWrites === true && !this.#options.log.isWritable;
    const error = this.#requestError(write);
    if (error !== "NONE" || isRejected) {
      request.done(request.errorResponse(error === "NONE" ? "COORDINATOR_NOT_AVAILABLE" : error));
      return;
    }

    const { state } = this.#machine;
    const pending = new PendingRequest(
      request.isAhead?.(state) === true ? this.#withLeaderCheck(request) : request,
    );
    this.#pendingRequests.add(pending);
    this.#runOperation(
      (step) => request.run({ state, step }, pending as ReplyTo<Response>),
      write,
      request.dependsOn,
    );
  }

  /**
   * Ends a producer's transaction in this partition. `done` is called once the marker is durable.
   */
  endTransaction(marker: EndMarker, done: (error: ErrorName) => void): void {
    const write: TransactionalWrite = { kind: "marker", marker };
    const error = this.#requestError(write);
    if (error !== "NONE") return done(error);
    if (!this.#options.log.isWritable) return done("COORDINATOR_NOT_AVAILABLE");

    const { producerId, producerEpoch, coordinatorEpoch, outcome } = marker;
    this.#machine.replayTransactionEnd(producerId, outcome);

    const pending = new PendingRequest({
      errorResponse: (failure) => failure,
      done: (response) => done(response as ErrorName),
    });
    this.#pendingRequests.add(pending);

    const batch = buildEndTransactionBatch(
      { type: outcome, coordinatorEpoch },
      this.#options.clock.nowMs(),
      { producerId, producerEpoch },
    );
    const replies: Reply[] = [{ to: pending as ReplyTo<never>, response: "NONE" }];
    this.#appendBatch(batch, { replies, effects: [] }, write);
  }

  #withLeaderCheck(request: Responder): Responder {
    return {
      errorResponse: (error) => request.errorResponse(error),
      done: (response) =>
        this.#options.log.confirmLeader((isLeader) =>
          request.done(isLeader ? response : request.errorResponse("NOT_COORDINATOR")),
        ),
    };
  }

  #requestError(write: TransactionalWrite | undefined): ErrorName {
    if (this.#state === "unloaded") return "NOT_COORDINATOR";
    if (this.#state !== "active") return "COORDINATOR_LOAD_IN_PROGRESS";
    return write === undefined ? "NONE" : this.#options.log.writeError(write);
  }

  #onExpired(timer: Timer): void {
    if (this.#state === "active") this.#runOperation((step) => this.#machine.onTimer(timer, step));
  }

  #runOperation(
    operation: (step: Step<Rec, Timer, Effect>) => void,
    write?: RecordsWrite,
    dependsOn?: (record: Rec) => boolean,
  ): void {
    const { clock, log, logger, name } = this.#options;
    const machine = this.#machine;
    const producerId = write?.transaction.producerId;
    const nowMs = clock.nowMs();
    const step = new Step<Rec, Timer, Effect>(nowMs, {
      batchBytesMax: log.batchBytesMax,
      replay: (record) => {
        if (producerId === undefined) machine.replay(record, { timestamp: nowMs });
        else machine.replayInTransaction(record, producerId);
      },
      batchBytes: (records) => this.#batchBytes(records, nowMs),
    });

    try {
      operation(step);
      for (const record of step.records) machine.assertInvariants?.(record);
    } catch (error) {
      return this.#onOperationError(error);
    }

    for (const note of step.logMessages) logger.info(`${name}: ${note}`);
    if (step.oversized !== undefined) this.#warnOversized(step.oversized);
    for (const timer of step.timers) this.#timers.set(timer);
    if (step.records.length > 0) this.#append(step, write);
    else this.#send(step, dependsOn);
  }

  #warnOversized({ subject, batchBytes }: { subject: string; batchBytes: number }): void {
    const { name, logger, log } = this.#options;
    logger.warn(
      `${name}: ${subject} is too large to store: ${batchBytes} bytes, with a limit of ` +
        `${log.batchBytesMax}. Raise max.message.bytes of this topic.`,
    );
  }

  /**
   * Handles an exception from an operation. It may have changed the state without writing a record,
   * so the state is discarded and reloaded.
   */
  #onOperationError(error: unknown): void {
    const { name, logger } = this.#options;
    const detail = isError(error) ? (error.stack ?? error.message) : String(error);
    logger.error(`${name}: an operation failed: ${detail} Reloading the state from the log.`);
    this.#fail("UNKNOWN_SERVER_ERROR");
  }

  /** Sends responses and effects now, or once the latest batch they depend on is durable. */
  #send({ replies, effects }: Outgoing<Effect>, dependsOn?: (record: Rec) => boolean): void {
    const last = this.#appends.findLast(
      ({ records }) => dependsOn === undefined || records?.some(dependsOn),
    );
    if (last === undefined) {
      this.#deliver({ replies, effects });
    } else {
      last.replies.push(...replies);
      last.effects.push(...effects);
      this.#armCommitTimeout(replies);
    }
  }

  /** Fails requests whose replication times out. Their records may still be committed later. */
  #armCommitTimeout(replies: readonly Reply[]): void {
    const { clock, log } = this.#options;
    const { commitTimeoutMs } = log;
    if (commitTimeoutMs === undefined) return;
    for (const { to } of replies) {
      const pending = to as unknown as PendingRequest;
      pending.timeout ??= clock.schedule(commitTimeoutMs, () => {
        if (this.#pendingRequests.delete(pending)) pending.fail("COORDINATOR_NOT_AVAILABLE");
      });
    }
  }

  #append(step: Step<Rec, Timer, Effect>, write: RecordsWrite | undefined): void {
    const batches = this.#batchesOf(step, write);
    const last = batches.pop()!;
    for (const batch of batches) {
      this.#appendBatch(batch, { replies: [], effects: [] }, write);
      // The append failed synchronously and the state was discarded, so skip the remaining batches.
      if (this.#state !== "active") return;
    }
    this.#appendBatch(last, step, write);
  }

  /** Returns one batch, or several when the step is divisible and does not fit in one. */
  #batchesOf(step: Step<Rec, Timer, Effect>, write: RecordsWrite | undefined): Uint8Array[] {
    const options = write === undefined ? {} : optionsOf(write.transaction);
    const builder = this.#batches.begin(options);
    const batches: Uint8Array[] = [];
    for (const each of step.records) {
      const { key, value } = this.#machine.encode(each);
      const record = { timestamp: step.nowMs, key, value };
      const maySplit = step.canSplitBatch && builder.count > 0;
      if (maySplit && builder.sizeBytesWith(record) > this.#options.log.batchBytesMax) {
        batches.push(builder.build());
        builder.begin(options);
      }
      builder.append(record);
    }
    // Copy into Node's buffer pool, because `build` would allocate off-heap memory for each commit.
    batches.push(Buffer.from(builder.buildView()));
    return batches;
  }

  #batchBytes(records: readonly Rec[], timestamp: number): number {
    const builder = this.#batches.begin();
    for (const record of records) builder.append({ timestamp, ...this.#machine.encode(record) });
    return builder.sizeBytes;
  }

  #appendBatch(
    batch: Uint8Array,
    { records, replies, effects }: Omit<Append<Rec, Effect>, "outcome">,
    write: TransactionalWrite | undefined,
  ): void {
    const append: Append<Rec, Effect> = { records, replies, effects, outcome: undefined };
    this.#armCommitTimeout(replies);
    this.#appends.push(append);
    if (batch.length > this.#options.log.batchBytesMax) {
      this.#warnOversized({ subject: "the result of an operation", batchBytes: batch.length });
      this.#onAppended(append, "RECORD_LIST_TOO_LARGE");
      return;
    }
    this.#options.log.append(batch, (outcome) => this.#onAppended(append, outcome), write);
  }

  #onAppended(append: Append<Rec, Effect>, outcome: ErrorName): void {
    append.outcome = outcome;
    if (outcome !== "NONE" && this.#state === "active") {
      const { name, logger } = this.#options;
      if (outcome !== this.#lastOutcome)
        logger.warn(`${name}: an append failed with ${outcome}. Reloading the state from the log.`);
      this.#fail(coordinatorError(outcome));
    }
    this.#lastOutcome = outcome;
    while (this.#appends[0]?.outcome !== undefined) {
      this.#deliver(this.#appends.shift()!);
    }
    if (this.#state === "failed") this.#scheduleReload();
  }

  #deliver({ replies, effects }: Outgoing<Effect>): void {
    for (const { to, response } of replies) {
      const pending = to as unknown as PendingRequest;
      // A request that is no longer pending has timed out or failed when the state was discarded.
      if (this.#pendingRequests.delete(pending)) pending.respond(response);
    }
    for (const effect of effects) this.#options.performEffect?.(effect);
  }

  #fail(error: ErrorName): void {
    this.#discardState("failed", error);
    this.#scheduleReload();
  }

  #scheduleReload(): void {
    // Wait for in-flight appends, because a load must not read batches that may still fail.
    if (this.#appends.length > 0) return;
    const delayMs = exponentialBackoffMs(this.#failedLoads, RELOAD_BACKOFF);
    this.#reloadTimer = this.#options.clock.schedule(delayMs, () => {
      if (this.#state === "failed") this.load();
    });
  }

  #discardState(state: "failed" | "unloaded", error: ErrorName): void {
    this.#cancelLoad?.();
    this.#cancelLoad = undefined;
    this.#transitionTo(state);
    this.#timers.cancelAll();
    this.#machine = this.#options.newMachine();
    for (const append of this.#appends) append.effects.length = 0;
    const pending = [...this.#pendingRequests];
    this.#pendingRequests.clear();
    for (const request of pending) request.fail(error);
  }

  #transitionTo(state: ShardState): void {
    const allowed: readonly string[] = shardPreviousStates[state];
    const { name } = this.#options;
    assert(allowed.includes(this.#state), `${name} cannot go from ${this.#state} to ${state}`);
    this.#state = state;
  }
}

type RecordsWrite = Extract<TransactionalWrite, { kind: "records" }>;

function transactionalWriteOf(transaction: BatchTransaction): RecordsWrite {
  return { kind: "records", transaction };
}

/** Returns the options for a transactional batch. As in Kafka's coordinators, its sequence is 0. */
function optionsOf({ producerId, producerEpoch }: BatchTransaction): BatchOptions {
  return { producerId, producerEpoch, baseSequence: 0, isTransactional: true };
}

interface Outgoing<Effect> {
  readonly replies: readonly Reply[];
  readonly effects: readonly Effect[];
}

interface Append<Rec, Effect> extends Outgoing<Effect> {
  readonly records?: readonly Rec[] | undefined;
  readonly replies: Reply[];
  readonly effects: Effect[];
  outcome: ErrorName | undefined;
}

type Responder = Pick<ShardRequest<unknown, unknown, unknown, unknown>, "errorResponse" | "done">;

/** A pending request, which handlers see as an opaque `ReplyTo`. */
class PendingRequest {
  timeout: ClockTimer | undefined;
  /**
   * Cleared on response. A Set's discarded backing tables still reference this object, and would
   * keep every request alive until the next full garbage collection.
   */
  #request: Responder | undefined;

  constructor(request: Responder) {
    this.#request = request;
  }

  respond(response: unknown): void {
    const request = this.#request!;
    this.#request = undefined;
    this.timeout?.cancel();
    request.done(response);
  }

  fail(error: ErrorName): void {
    this.respond(this.#request!.errorResponse(error));
  }
}

/** Maps an append error to a coordinator error, as Kafka does. */
function coordinatorError(outcome: ErrorName): ErrorName {
  switch (outcome) {
    case "NOT_LEADER_OR_FOLLOWER":
    case "KAFKA_STORAGE_ERROR":
      return "NOT_COORDINATOR";
    case "RECORD_LIST_TOO_LARGE":
    case "MESSAGE_TOO_LARGE":
      return "UNKNOWN_SERVER_ERROR";
    default:
      return "COORDINATOR_NOT_AVAILABLE";
  }
}
