import { isMarkedRetriable, toError, type Timer } from "@naru/runtime";
import type { Process } from "../processors/node-context.ts";
import { deriveRecord, type StreamRecord } from "../stream-record.ts";
import type { AsyncMapping } from "../topology/plan.ts";
import type { ReadAhead } from "./read-ahead.ts";
import type { Stage } from "./stage.ts";
import type { TaskHost } from "./task-host.ts";

/** Results that may wait behind a slow call, as a multiple of `concurrency`. */
const READ_AHEAD_FACTOR = 4;

interface AsyncMapperOptions {
  readonly mapping: AsyncMapping;
  readonly stage: Stage;
  readonly node: string;
  readonly host: TaskHost;
  /** Receives each result, in the next stage. */
  readonly forward: Process;
  /** Receives each failure, in the next stage. */
  readonly fail: (record: StreamRecord, error: unknown) => void;
}

type Outcome = { readonly value: unknown } | { readonly error: unknown };

interface Call {
  readonly record: StreamRecord;
  readonly batch: Stage["output"];
  readonly start: () => void;
  /** The attempt in flight. The outcome of any other attempt is ignored. */
  attempt: AbortController | undefined;
  attemptStartMs: number;
  /** The timeout of the attempt, or the backoff after it. */
  timer?: Timer;
  outcome?: Outcome;
}

/** The calls of one `mapValuesAsync` in one task. A call that settles only stores its outcome. */
export class AsyncMapper {
  readonly node: string;
  readonly concurrency: number;
  readonly readAhead: ReadAhead;
  heldCount = 0;
  readonly #options: AsyncMapperOptions;
  /** The calls that have not settled. */
  readonly #calls = new Set<Call>();
  #unstartedCount = 0;
  #cachedCount = 0;

  constructor(options: AsyncMapperOptions) {
    this.concurrency = options.mapping.concurrency;
    this.node = options.node;
    this.readAhead = options.host.callSlots.readAheadOf(options.mapping);
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#unstartedCount > 0 || this.heldCount >= READ_AHEAD_FACTOR * this.concurrency;
  }

  readonly process: Process = (record) => {
    const { mapping, stage, host } = this.#options;
    const call: Call = {
      record,
      batch: stage.output,
      start: () => {
        this.#unstartedCount -= 1;
        this.#attempt(call);
      },
      attempt: undefined,
      attemptStartMs: 0,
    };
    call.batch.unsettledCount += 1;
    call.batch.calls.push(this);
    call.batch.works.push(() => this.#forward(call));

    this.#calls.add(call);
    this.heldCount += 1;
    this.#unstartedCount += 1;
    this.readAhead.unsettledCount += 1;
    if (stage.isFlushing) this.readAhead.recordFlushedCall();
    host.callSlots.acquire(mapping, call.start);
  };

  setCachedCount(count: number): void {
    this.readAhead.cachedCount += count - this.#cachedCount;
    this.#cachedCount = count;
  }

  /** Aborts the calls in flight. */
  close(): void {
    this.setCachedCount(0);

    // Newest first, so that a freed slot does not start another of these calls.
    for (const call of [...this.#calls].reverse()) {
      const error = new DOMException("the task was closed.", "AbortError");
      call.attempt?.abort(error);
      this.#settle(call, { error });
    }
  }

  #attempt(call: Call): void {
    const { mapping, host } = this.#options;
    const { mapper, timeoutMs } = mapping;
    const { clock } = host.callSlots;
    const { value, key } = call.record;
    const attempt = new AbortController();
    call.attempt = attempt;
    call.attemptStartMs = clock.monotonicMs();

    call.timer = clock.schedule(timeoutMs, () => {
      const message = `the mapValuesAsync call did not complete within ${timeoutMs} ms (timeoutMs).`;
      attempt.abort(new DOMException(message, "TimeoutError"));
      this.#retryOrFail(call, attempt.signal.reason);
    });
    new Promise((resolve) => {
      resolve(mapper(value, key, { signal: attempt.signal }));
    }).then(
      (result) => call.attempt === attempt && this.#complete(call, { value: result }),
      (error: unknown) => call.attempt === attempt && this.#retryOrFail(call, error),
    );
  }

  /** A call keeps its slot during the backoff, so that an outage applies backpressure. */
  #retryOrFail(call: Call, error: unknown): void {
    const { mapping, host } = this.#options;
    const { retryIf } = mapping;
    const { clock, retries } = host.callSlots;

    let isRetriable: unknown;
    try {
      isRetriable = retryIf === undefined ? isMarkedRetriable(error) : retryIf(toError(error));
    } catch (predicateError) {
      return this.#complete(call, { error: predicateError });
    }

    const { taskTimeoutMs } = host.settings;
    const { logger, stackTraces } = host;
    const failure = { node: this.node, error, taskTimeoutMs, logger, stackTraces };
    const backoffMs = isRetriable ? retries.failed(call, failure) : undefined;
    if (backoffMs === undefined) return this.#complete(call, { error });

    call.attempt = undefined;
    call.timer?.cancel();
    call.timer = clock.schedule(backoffMs, () => this.#attempt(call));
  }

  #complete(call: Call, outcome: Outcome): void {
    const { clock } = this.#options.host.callSlots;
    this.readAhead.recordDuration(clock.monotonicMs() - call.attemptStartMs);
    this.#settle(call, outcome);
  }

  #settle(call: Call, outcome: Outcome): void {
    const { mapping, host } = this.#options;
    this.#calls.delete(call);
    call.outcome = outcome;
    call.attempt = undefined;
    call.timer?.cancel();
    call.batch.unsettledCount -= 1;

    this.readAhead.unsettledCount -= 1;
    host.callSlots.retries.ended(call);
    host.callSlots.release(mapping, call.start);
  }

  #forward(call: Call): void {
    const { record } = call;
    const outcome = call.outcome!;
    if ("error" in outcome) this.#options.fail(record, outcome.error);
    else this.#options.forward(deriveRecord(record, record.key, outcome.value));
  }
}
