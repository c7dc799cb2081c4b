/** The controllers of a signal share one listener, because Node warns about more than ten. */
const controllersBySource = new WeakMap<AbortSignal, Set<LinkedAbortController>>();

/**
 * An `AbortController` that also aborts when one of its sources does. It replaces
 * `AbortSignal.any`, which takes four times the CPU time, and retains memory for each call
 * whose listener stays attached.
 */
export class LinkedAbortController extends AbortController {
  readonly #sources: readonly AbortSignal[];

  constructor(...sources: readonly (AbortSignal | null | undefined)[]) {
    super();
    this.#sources = sources.filter((source) => source !== undefined && source !== null);

    for (const source of this.#sources) {
      if (source.aborted) this.abort(source.reason);
      controllersBySource.set(
        source,
        (controllersBySource.get(source) ?? new Set<LinkedAbortController>()).add(this),
      );
      source.addEventListener("abort", abortLinked);
    }
  }

  /** Stops following the sources. Call it when the work ends, unless the sources end with it. */
  unlink(): void {
    for (const source of this.#sources) {
      const controllers = controllersBySource.get(source)!;
      controllers.delete(this);
      if (controllers.size === 0) source.removeEventListener("abort", abortLinked);
    }
  }
}

function abortLinked(this: AbortSignal): void {
  for (const controller of controllersBySource.get(this)!) controller.abort(this.reason);
}
