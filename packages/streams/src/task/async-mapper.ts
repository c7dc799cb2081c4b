import type { Timer } from "@naru/runtime";
import type { Process } from "../processors/node-context.ts";
import { derive, type StreamRecord } from "../stream-record.ts";
import type { AsyncMapping } from "../topology/plan.ts";
import type { CallSlots } from "./call-slots.ts";
import type { Stage } from "./stage.ts";

/** Results that may wait behind a slow call, as a multiple of `concurrency`. */
const READ_AHEAD_FACTOR = 4;

interface AsyncMapperOptions {
  readonly mapping: AsyncMapping;
  readonly stage: Stage;
  readonly slots: CallSlots;
  readonly defaultTimeoutMs: () => number;
  /** Receives each result, in the next stage. */
  readonly forward: Process;
  /** Receives each failure, in the next stage. */
  readonly fail: (record: StreamRecord, error: unknown) => void;
}

interface Call {
  readonly record: StreamRecord;
  readonly batch: Stage["output"];
  readonly controller: AbortController;
  readonly start: () => void;
  timer?: Timer;
  outcome?: { readonly value: unknown } | { readonly error: unknown };
}

/** The calls of one `mapValuesAsync` in one task. A call that settles only stores its outcome. */
export class AsyncMapper {
  readonly concurrency: number;
  heldCount = 0;
  readonly #options: AsyncMapperOptions;
  /** The calls that have not settled. */
  readonly #calls = new Set<Call>();
  #unstartedCount = 0;

  constructor(options: AsyncMapperOptions) {
    this.concurrency = options.mapping.concurrency;
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#unstartedCount > 0 || this.heldCount >= READ_AHEAD_FACTOR * this.concurrency;
  }

  readonly process: Process = (record) => {
    const { mapping, stage, slots } = this.#options;
    const call: Call = {
      record,
      batch: stage.output,
      controller: new AbortController(),
      start: () => this.#start(call),
    };
    call.batch.unsettledCount += 1;
    call.batch.calls.push(this);
    call.batch.works.push(() => this.#forward(call));

    this.#calls.add(call);
    this.heldCount += 1;
    this.#unstartedCount += 1;
    slots.acquire(mapping, call.start);
  };

  /** Aborts the calls in flight. */
  close(): void {
    // Newest first, so that a freed slot does not start another of these calls.
    for (const call of [...this.#calls].reverse())
      this.#abort(call, new DOMException("the task was closed.", "AbortError"));
  }

  #start(call: Call): void {
    const { mapping, slots, defaultTimeoutMs } = this.#options;
    const { mapper, timeoutMs = defaultTimeoutMs() } = mapping;
    const { record, controller } = call;
    this.#unstartedCount -= 1;

    call.timer = slots.clock.schedule(timeoutMs, () => {
      const message = `the mapValuesAsync call did not complete within ${timeoutMs} ms (timeoutMs).`;
      this.#abort(call, new DOMException(message, "TimeoutError"));
    });
    new Promise((resolve) => {
      resolve(mapper(record.value, record.key, { signal: controller.signal }));
    }).then(
      (value) => this.#settle(call, { value }),
      (error: unknown) => this.#settle(call, { error }),
    );
  }

  #abort(call: Call, error: Error): void {
    call.controller.abort(error);
    this.#settle(call, { error });
  }

  #settle(call: Call, outcome: NonNullable<Call["outcome"]>): void {
    if (!this.#calls.delete(call)) return;
    call.outcome = outcome;
    call.timer?.cancel();
    call.batch.unsettledCount -= 1;
    this.#options.slots.release(this.#options.mapping, call.start);
  }

  #forward(call: Call): void {
    const { record } = call;
    const outcome = call.outcome!;
    if ("error" in outcome) this.#options.fail(record, outcome.error);
    else this.#options.forward(derive(record, record.key, outcome.value));
  }
}
