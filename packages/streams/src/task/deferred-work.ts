import type { Steps } from "../state/steps.ts";

/** Work of at most this many steps completes within the call that starts it. */
export const INLINE_STEP_COUNT_MAX = 256;

/**
 * The unfinished work of one record, such as the results of a closed window. Nodes call each
 * other depth first. When one suspends its work, the calls that would have followed are deferred
 * behind that work, so the order of results does not change.
 */
export class DeferredWork {
  /** The work that the current step has deferred, in order. */
  readonly #deferred: Steps[] = [];
  /** The work of earlier steps. The last entry runs first. */
  readonly #stack: Steps[] = [];

  get isEmpty(): boolean {
    return this.#deferred.length === 0 && this.#stack.length === 0;
  }

  /** Whether a call must be deferred, because work that precedes it is unfinished. */
  get isSuspended(): boolean {
    return this.#deferred.length > 0;
  }

  /** Runs the first steps, and defers the others. */
  start(steps: Steps): void {
    for (let count = 0; count < INLINE_STEP_COUNT_MAX && !this.isSuspended; count += 1)
      if (steps.next().done === true) return;
    this.#deferred.push(steps);
  }

  defer<Value>(work: (value: Value) => void, value: Value): void {
    this.#deferred.push(oneStep(work, value));
  }

  /** Wraps `work` so that it never overtakes suspended work. */
  ordered<Value>(work: (value: Value) => void): (value: Value) => void {
    return (value) => (this.isSuspended ? this.defer(work, value) : work(value));
  }

  step(): void {
    while (this.isSuspended) this.#stack.push(this.#deferred.pop()!);
    if (this.#stack.at(-1)!.next().done === true) this.#stack.pop();
  }
}

function* oneStep<Value>(work: (value: Value) => void, value: Value): Steps {
  yield work(value);
}
