// Simulates listeners under faults: process kills, shutdowns, dropped connections, broker power
// loss, and handlers that fail, hang or throw late.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { KafkaListeners, Reject, type ListenerOptions, type ListenerRecord } from "@naru/listener";
import { deferred } from "@naru/runtime";
import { FaultyWorld } from "@naru/harness/simulation/fault-injection";
import { allCommits } from "./committed-offsets.ts";
import { behaviourOf } from "./handler-outcomes.ts";
import { HandlerLog, type HandlerOutcome } from "./handler-log.ts";
import { firstDelaysMs, groupOptions, planOf, type ListenerPlan } from "./listener-plan.ts";
import { violatedGuarantees } from "./guarantees.ts";
import { ABORTED, writeNumbers, writtenRecords } from "./numbered-records.ts";

/** Even without faults, handlers fail and hang on purpose, which also delays rebalances. */
const EXPECTED_WARNINGS = /will be retried|still being processed|the join has not completed/;

const TOPIC = "numbers";
const GROUP = "g";
const PARTITIONS = 4;
const RECORD_COUNT = 150;
const PROCESSES = 3;
/** Longer than any backoff or rebalance. */
const STALL_MS = 120_000;
/** Time allowed for the final commits, after faults have stopped. */
const COMMIT_MS_MAX = 60_000;
/** Tolerance for `close` beyond its timeout. */
const CLOSE_GRACE_MS = 100;

export interface ListenersUnderFaultsOptions {
  readonly seed: number;
  /** Default: 150. */
  readonly recordCount?: number;
  /** Default: `planOf(seed)`. */
  readonly plan?: ListenerPlan;
  /** A deliberate bug that a check must detect. */
  readonly injectedBug?: InjectedBug;
}

export interface InjectedBug {
  /** Listener options that contradict the plan. */
  readonly options?: Partial<ListenerOptions>;
  /** Handlers resolve before their work is done. */
  readonly resolvesEarly?: boolean;
  /** `close` gets a timeout this much longer than the one that is checked. */
  readonly closesLateByMs?: number;
  /** `close` is not called. */
  readonly staysOpen?: boolean;
}

/** Statistics of one run, so that tests can verify that faults occurred. */
export interface ListenersOutcome {
  readonly processes: number;
  readonly powerLosses: number;
  readonly calls: number;
  readonly commits: number;
  /** One message per violated guarantee. */
  readonly violations: readonly string[];
}

/** Runs one seed and returns the violated guarantees. */
export function listenUnderFaults(options: ListenersUnderFaultsOptions): Promise<ListenersOutcome> {
  return new ListenersUnderFaults(options).run();
}

/** Runs one seed and throws if a guarantee was violated. */
export async function verifyGuarantees(
  seed: number,
  recordCount?: number,
): Promise<ListenersOutcome> {
  const outcome = await listenUnderFaults({ seed, ...(recordCount && { recordCount }) });
  assert.deepEqual(outcome.violations, [], `seed ${seed}: ${JSON.stringify(planOf(seed))}`);
  return outcome;
}

class ListenersUnderFaults {
  readonly #seed: number;
  readonly #recordCount: number;
  readonly #plan: ListenerPlan;
  readonly #injectedBug: InjectedBug;
  readonly #world: FaultyWorld;
  readonly #log: HandlerLog;
  readonly #hasStarted = deferred<void>();
  /** Messages that were processed or have exhausted their attempts. */
  readonly #finishedMessages = new Set<string>();
  readonly #violations: string[] = [];

  constructor(options: ListenersUnderFaultsOptions) {
    const { seed, recordCount = RECORD_COUNT, plan = planOf(seed), injectedBug = {} } = options;
    this.#seed = seed;
    this.#recordCount = recordCount;
    this.#plan = plan;
    this.#injectedBug = injectedBug;
    const { hasOnlyHandlerFaults: isFaultFree } = plan;
    const faultIntervals = { pauseMsMax: 4_000, lifetimeMsMax: 60_000 };
    this.#world = new FaultyWorld({ seed, level: 2, ...faultIntervals, isFaultFree });
    this.#log = new HandlerLog(this.#world.kafka.runtime.clock);
  }

  async run(): Promise<ListenersOutcome> {
    const { kafka } = this.#world;
    let commitCount = 0;
    await this.#world.run({
      prepare: () => kafka.admin().createTopic({ name: TOPIC, numPartitions: PARTITIONS }),
      work: () => this.#work(),
      check: async () => {
        await this.#commitAll();
        const commits = await allCommits(kafka);
        commitCount = commits.length;
        const { calls, closed, dead } = this.#log;
        const firstDelayMs = firstDelaysMs[this.#plan.retries];
        const guarantees = {
          ...this.#plan,
          delayBefore: (attempt: number) => firstDelayMs * 2 ** (attempt - 2),
        };
        const written = await writtenRecords(kafka, TOPIC);
        const history = { written, calls, closed, dead, commits };
        this.#violations.push(...violatedGuarantees(history, guarantees));
        if (this.#plan.hasOnlyHandlerFaults) this.#violations.push(...this.#unexpectedWarnings());
      },
    });
    return {
      processes: this.#world.processCount,
      powerLosses: this.#world.powerLosses,
      calls: this.#log.calls.length,
      commits: commitCount,
      violations: this.#violations,
    };
  }

  async #work(): Promise<void> {
    const processes = Array.from({ length: PROCESSES }, () =>
      this.#world.runWithRestarts((kafka) => this.#runProcess(kafka)),
    );
    const all = Promise.all([this.#write(), ...processes]);
    await Promise.race([all, this.#waitForStall()]);
  }

  /** Resolves when no handler has been called for a long time. Reports unfinished records. */
  async #waitForStall(): Promise<void> {
    const { clock } = this.#world.kafka.runtime;
    while (clock.nowMs() - this.#log.lastMs < STALL_MS) await clock.after(STALL_MS / 4);
    if (!this.#isFinished)
      this.#violations.push(
        `only ${this.#finishedMessages.size} of ${this.#recordCount} records were done`,
      );
  }

  async #write(): Promise<void> {
    const { autoOffsetReset, inTransactions } = this.#plan;
    if (autoOffsetReset === "latest") await this.#waitForFirstCommits();
    const { kafka, random } = this.#world;
    const topic = { topic: TOPIC, partitionCount: PARTITIONS, recordCount: this.#recordCount };
    await writeNumbers(kafka, { ...topic, inTransactions, random });
  }

  /** Waits until the group has committed all partitions, since `latest` skips earlier records. */
  async #waitForFirstCommits(): Promise<void> {
    await this.#hasStarted.promise;
    const { kafka } = this.#world;
    const partitions = Array.from({ length: PARTITIONS }, (_, partition) => {
      return { topic: TOPIC, partition };
    });
    for (;;) {
      const committed = await kafka
        .admin()
        .listConsumerGroupOffsets({ groupId: GROUP, partitions })
        .catch(() => []);
      if (committed.length > 0 && committed.every(({ offset }) => offset >= 0)) return;
      await kafka.runtime.clock.after(100);
    }
  }

  #unexpectedWarnings(): string[] {
    const hasTinyMemory = this.#plan.maxBufferedBytes !== undefined;
    return this.#world.warnings.filter(
      (line) => !EXPECTED_WARNINGS.test(line) && !(hasTinyMemory && line.includes("REFETCHED")),
    );
  }

  /** Runs one process from start to close. Returns true when all records are finished. */
  async #runProcess(kafka: Kafka): Promise<boolean> {
    const { clock } = kafka.runtime;
    const { random, processCount } = this.#world;
    const process = `process ${processCount}`;
    const listeners = this.#listen(kafka, process);
    await listeners.start();
    this.#hasStarted.resolve();
    const leaveAtMs = clock.monotonicMs() + random.integer(30_000);
    while (!this.#isFinished && clock.monotonicMs() < leaveAtMs) await clock.after(200);
    if (this.#injectedBug.staysOpen !== true) {
      // Under faults, the timeout may be too short for the running handlers.
      const timeoutMs = this.#plan.hasOnlyHandlerFaults ? 60_000 : random.integer(20_000);
      await this.#close(listeners, kafka, timeoutMs);
    }
    this.#log.close(process);
    // Stay alive for a while, to detect handler calls after close.
    await clock.after(random.integer(2_000));
    return this.#isFinished;
  }

  get #isFinished(): boolean {
    return this.#finishedMessages.size === this.#recordCount;
  }

  #listen(kafka: Kafka, process: string): KafkaListeners {
    const { membership, ordering, concurrency, handlerTimeoutMs, maxBufferedBytes } = this.#plan;
    const { autoOffsetReset, maxPollIntervalMs, inTransactions } = this.#plan;
    const listeners = new KafkaListeners(kafka);
    const options: ListenerOptions = {
      groupId: GROUP,
      concurrency,
      ordering,
      handlerTimeoutMs,
      maxBufferedBytes,
      consumer: {
        ...groupOptions[membership],
        autoOffsetReset,
        maxPollIntervalMs,
        isolationLevel: inTransactions ? "read_committed" : "read_uncommitted",
      },
      ...this.#retryOptions(),
      ...this.#injectedBug.options,
    };
    listeners.listen(TOPIC, options, (message, record) => {
      const handled = this.#handle(kafka, process, { message, record });
      if (this.#injectedBug.resolvesEarly !== true) return handled;
      void Promise.resolve(handled).catch(() => {});
      return undefined;
    });
    return listeners;
  }

  #retryOptions(): Partial<ListenerOptions> {
    const { retries, attempts } = this.#plan;
    if (retries === "in place") return { retry: { attempts } };
    return {
      retryableTopic: { attempts, backoff: { delay: firstDelaysMs[retries], multiplier: 2 } },
      dltHandler: (message) => {
        this.#log.deadLetter(message);
        this.#finishedMessages.add(message);
      },
    };
  }

  /** Runs a handler behaviour and logs its outcome. Some behaviours throw synchronously. */
  #handle(
    { runtime: { clock } }: Kafka,
    process: string,
    { message, record }: { readonly message: string; readonly record: ListenerRecord },
  ): unknown {
    if (message === ABORTED) this.#violations.push("an aborted record reached a handler");
    const { offset, attempt, signal } = record;
    const call = this.#log.begin(process, message, record);
    const end = (outcome: HandlerOutcome): void => {
      this.#log.end(call, outcome);
      const isLast = call.outcome === "rejected" || attempt === this.#plan.attempts;
      const isAbandoned = isLast && this.#plan.retries === "in place";
      if (call.outcome === "done" || isAbandoned) this.#finishedMessages.add(message);
    };
    const fail = (error: unknown): never => {
      end(error instanceof Reject ? "rejected" : "failed");
      throw error;
    };
    const beganMs = clock.monotonicMs();
    signal.addEventListener("abort", () => {
      const workedMs = Math.round(clock.monotonicMs() - beganMs);
      if (workedMs === this.#plan.handlerTimeoutMs) end("timed out");
      else this.#log.abort(call);
    });
    const behaviour = behaviourOf(message, { seed: this.#seed, ...this.#plan });
    try {
      const result = behaviour(clock, { offset, calls: this.#log.callCount(message) });
      if (result instanceof Promise) return result.then(() => end("done"), fail);
      end("done");
      return undefined;
    } catch (error) {
      return fail(error);
    }
  }

  async #close(listeners: KafkaListeners, kafka: Kafka, expectedMs: number): Promise<void> {
    const { clock } = kafka.runtime;
    const timeoutMs = expectedMs + (this.#injectedBug.closesLateByMs ?? 0);
    const closed = listeners.close({ timeoutMs }).then(() => true);
    const late = clock.after(expectedMs + CLOSE_GRACE_MS).then(() => false);
    if (await Promise.race([closed, late])) return;
    this.#violations.push(`close did not resolve within ${expectedMs} ms`);
  }

  /** Runs a final process to commit the remaining offsets, and checks that no lag remains. */
  async #commitAll(): Promise<void> {
    const { kafka } = this.#world;
    const { clock } = kafka.runtime;
    const listeners = this.#listen(kafka, "the last process");
    await listeners.start();
    const untilMs = clock.monotonicMs() + COMMIT_MS_MAX;
    while ((await this.#lag()) > 0 && clock.monotonicMs() < untilMs) await clock.after(500);
    const lag = await this.#lag();
    if (lag > 0) this.#violations.push(`${lag} records were not committed in the end`);
    await this.#close(listeners, kafka, 10_000);
  }

  /** Returns the total lag of all groups, including those of retry and dead-letter topics. */
  async #lag(): Promise<number> {
    const admin = this.#world.kafka.admin();
    let lag = 0;
    for (const { groupId } of await admin.listGroups()) {
      const committed = await admin.listConsumerGroupOffsets(groupId);
      const ends = await admin.listOffsets(
        committed.map(({ topic, partition }) => ({ topic, partition, spec: "latest" })),
      );
      for (const [index, { offset }] of ends.entries()) lag += offset - committed[index]!.offset;
    }
    return lag;
  }
}
