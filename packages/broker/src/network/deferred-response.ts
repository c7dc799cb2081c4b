/**
 * A deferred response. Unlike a promise it calls its listener synchronously, so that a batch can be
 * written and acknowledged within one event-loop iteration. It can also be awaited.
 */
export class DeferredResponse<Response> implements PromiseLike<Response | undefined> {
  #outcome: Outcome<Response> | undefined;
  /**
   * The callbacks are stored unwrapped. V8 allocates a function written as `this.x = () => …` in
   * the old generation, where it would retain its request until the next full garbage collection.
   */
  #onResponse: ((response: Response | undefined) => void) | undefined;
  #onFailure: ((error: unknown) => void) | undefined;

  /** Sets the response, or undefined to send none. Only the first outcome counts. */
  resolve(response: Response | undefined): void {
    this.#settle({ isFailure: false, response });
  }

  /** Fails the request, as if its handler had thrown. */
  reject(error: unknown): void {
    this.#settle({ isFailure: true, error });
  }

  /** Registers the only listener. It is called once, immediately if the outcome is known. */
  whenSettled(
    onResponse: (response: Response | undefined) => void,
    onFailure: (error: unknown) => void,
  ): void {
    this.#onResponse = onResponse;
    this.#onFailure = onFailure;
    if (this.#outcome !== undefined) this.#notify(this.#outcome);
  }

  // oxlint-disable-next-line unicorn/no-thenable -- It replaces a promise, so it is awaitable.
  then<Result, Failure = never>(
    onFulfilled?: ((response: Response | undefined) => Result | PromiseLike<Result>) | null,
    onRejected?: ((reason: unknown) => Failure | PromiseLike<Failure>) | null,
  ): Promise<Result | Failure> {
    const promise = new Promise<Response | undefined>((resolve, reject) => {
      this.whenSettled(resolve, reject);
    });
    return promise.then(onFulfilled, onRejected);
  }

  #settle(outcome: Outcome<Response>): void {
    if (this.#outcome !== undefined) return;
    this.#outcome = outcome;
    this.#notify(outcome);
  }

  #notify(outcome: Outcome<Response>): void {
    if (outcome.isFailure) this.#onFailure?.(outcome.error);
    else this.#onResponse?.(outcome.response);
  }
}

type Outcome<Response> =
  | { readonly isFailure: false; readonly response: Response | undefined }
  | { readonly isFailure: true; readonly error: unknown };
