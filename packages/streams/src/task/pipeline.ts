import { ClosedError } from "@naru/protocol";
import type { WaitingSteps } from "../state/steps.ts";
import type { Store } from "../state/store.ts";
import { Stage } from "./stage.ts";
import type { TaskHost } from "./task-host.ts";

/** The time that a commit may spend waiting for calls, unless the transaction timeout is set. */
const READ_AHEAD_MS = 10_000;

/** Runs the stages of one task. */
export class Pipeline {
  /** By stage number, so the last stage comes first. */
  readonly stages: Stage[] = [];
  readonly first: Stage;
  readonly last: Stage;
  /**
   * Whether stores or punctuators run ahead of a call. A commit must then wait for the calls in
   * flight, because their input records cannot be processed a second time.
   */
  hasStateAhead = false;
  isClosed = false;
  readonly #host: TaskHost;
  readonly #stores: readonly Store[];

  constructor(
    host: TaskHost,
    {
      stageCount,
      streamTime,
      stores,
    }: { stageCount: number; streamTime: number; stores: readonly Store[] },
  ) {
    while (this.stages.length < stageCount)
      this.stages.push(new Stage(this.stages.at(-1), streamTime, host.send));
    this.first = this.stages.at(-1)!;
    this.last = this.stages[0]!;
    this.#host = host;
    this.#stores = stores;
  }

  get isIdle(): boolean {
    return this.stages.every(({ isIdle }) => isIdle);
  }

  get canStep(): boolean {
    return this.stages.some(({ canStep }) => canStep);
  }

  get acceptsInput(): boolean {
    return !this.first.isBusy && !this.first.isBlocked && !this.isReadAheadFull;
  }

  /** Whether the instance has as many calls ahead of it as one transaction should include. */
  get isReadAheadFull(): boolean {
    if (!this.hasStateAhead || !this.#host.settings.isExactlyOnce) return false;

    const budgetMs = this.#host.settings.producer.transactionTimeoutMs ?? READ_AHEAD_MS;
    return this.stages.some(({ mappers }) =>
      mappers.some(({ readAhead }) => readAhead.fills(budgetMs)),
    );
  }

  /** The time of the next wall-clock punctuation that does not have to wait for a call. */
  get nextPunctuationMs(): number {
    return Math.min(
      ...this.stages.map(({ isBlocked, wallClock }) => (isBlocked ? Infinity : wallClock.nextTime)),
    );
  }

  /** Makes wall-clock punctuators due for the next steps. Returns whether any is due. */
  advanceWallClock(nowMs: number): boolean {
    return this.stages.map((stage) => stage.advanceWallClock(nowMs)).includes(true);
  }

  /** Runs one step of the oldest work that can continue. Returns false if there is none. */
  step(): boolean {
    for (const stage of this.stages) {
      if (!stage.canStep) continue;
      stage.step();
      return true;
    }
    return false;
  }

  /** Completes the last stage's work, and flushes the record caches in topological order. */
  *flush({ awaitsCalls }: { readonly awaitsCalls: boolean }): WaitingSteps {
    const isDone = (): boolean => (awaitsCalls ? this.isIdle : !this.last.isBusy);
    yield* this.#stepUntil(isDone);

    // Repeat, because a processor may write to a store that it shares with an upstream one.
    while (this.#stores.some(({ dirtyBytes }) => dirtyBytes > 0)) {
      for (const store of this.#stores) {
        if (store.dirtyBytes === 0) continue;
        yield* this.flushStore(store);
        yield* this.#stepUntil(isDone);
      }
    }
  }

  /** Runs the work from `Stage.runNext`. Waits for free call slots, but not for results. */
  runDueWork(): WaitingSteps {
    const stages = this.hasStateAhead ? this.stages : [this.last];
    return this.#stepUntil(() => stages.every(({ isBusy }) => !isBusy));
  }

  *flushStore(store: Store): WaitingSteps {
    const stage = this.stages.find(({ stores }) => stores.has(store))!;
    yield* this.#stepUntil(() => !stage.isBusy);
    stage.startFlush(store);
    yield* this.#stepUntil(() => !stage.isBusy);
  }

  *#stepUntil(isDone: () => boolean): WaitingSteps {
    while (!isDone()) {
      yield this.step() ? undefined : this.#host.callSlots.nextRelease();
      if (this.isClosed) throw new ClosedError("The task was closed before its work completed.");
    }
  }
}
