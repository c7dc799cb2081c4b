/**
 * A response that comes later. Unlike a promise it calls its listener at once, so that a batch can
 * be written, acknowledged and answered within one turn of the event loop. It can also be awaited.
 */
export class LaterResponse<Response> implements PromiseLike<Response | undefined> {
  #outcome: Outcome<Response> | undefined;
  /**
   * Kept as they come. V8 puts a function that is written as `this.x = () => …` among the old
   * objects, where it holds its whole request until the next full garbage collection.
   */
  #onResponse: ((response: Response | undefined) => void) | undefined;
  #onFailure: ((error: unknown) => void) | undefined;

  /** The response; undefined when none is sent. What comes after the first outcome is dropped. */
  resolve(response: Response | undefined): void {
    this.#settle({ isFailure: false, response });
  }

  /** Fails the request, as if its handler had thrown. */
  reject(error: unknown): void {
    this.#settle({ isFailure: true, error });
  }

  /** Calls one of the two back, once: now, when the outcome is there. It has one listener. */
  whenSettled(
    onResponse: (response: Response | undefined) => void,
    onFailure: (error: unknown) => void,
  ): void {
    this.#onResponse = onResponse;
    this.#onFailure = onFailure;
    if (this.#outcome !== undefined) this.#tell(this.#outcome);
  }

  // oxlint-disable-next-line unicorn/no-thenable -- It stands for a promise, and tests await it.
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
    this.#tell(outcome);
  }

  #tell(outcome: Outcome<Response>): void {
    if (outcome.isFailure) this.#onFailure?.(outcome.error);
    else this.#onResponse?.(outcome.response);
  }
}

type Outcome<Response> =
  | { readonly isFailure: false; readonly response: Response | undefined }
  | { readonly isFailure: true; readonly error: unknown };
