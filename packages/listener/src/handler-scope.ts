import { captureAsyncContext } from "@naru/runtime/node";
import type { Call } from "./attempts/attempts.ts";

/**
 * The async context of a listener's handlers. Without it, they would inherit the context of the
 * caller that started or resumed the listener, or that opened one of its connections.
 */
export class HandlerScope {
  run = captureAsyncContext();
  #isFrozen = false;

  /** Adopts the caller's context, unless `freeze` was called. */
  recapture(): void {
    if (!this.#isFrozen) this.run = captureAsyncContext();
  }

  freeze(): void {
    this.#isFrozen = true;
  }

  /** Wraps a handler call so that it runs in this context. */
  wrap(call: Call): Call {
    return (work) => this.run(() => call(work));
  }
}
