/**
 * Runs work off the event loop. A job is a named export of a module, so that it can run on a worker
 * thread, or on the main thread in a simulation.
 */
export interface Workers {
  /**
   * Runs a job with `input`. Buffers in `transfer` are moved instead of copied. Aborting `signal`
   * aborts the job's own signal. If the job is still running a second later, its thread is
   * terminated and the promise rejects.
   */
  run<Input, Output>(
    job: Job<Input, Output>,
    input: Input,
    transfer?: ArrayBuffer[],
    signal?: AbortSignal,
  ): Promise<Awaited<Output>>;
  /** Creates a separate pool of `count` threads, for work that must not delay other jobs. */
  threads(count: number): Workers;
  /** Stops the worker threads. */
  close(): Promise<void>;
}

/**
 * A function that can run on a worker thread. Define it in its own module, named `*.job.ts`, with
 * few imports:
 *
 *   const moduleUrl = jobUrl("./inflate.job.ts", import.meta.url);
 *   export const inflateJob = { moduleUrl, exportName: "inflate", run: inflate };
 *
 * The same URL works in sources, compiled files and bundles. If the `.ts` file does not exist, its
 * `.js`, `.mjs` or `.cjs` sibling is used. Naru's bundles therefore contain each `*.job.ts` as a
 * separate file. An application's bundle does not, so its jobs run on the main thread.
 */
export interface Job<Input, Output> {
  readonly moduleUrl: string;
  readonly exportName: string;
  /**
   * The job's function, for a runtime without threads. Input and output must support structured
   * cloning. The signal is created when it is first read, which costs as much as a small job.
   */
  readonly run: (input: Input, context: { readonly signal: AbortSignal }) => Output;
}

/**
 * Returns the URL of a job's module. `importMetaUrl` is undefined in an application that was
 * bundled to CommonJS; the result then names no existing file.
 */
export function jobUrl(file: string, importMetaUrl: string | undefined): string {
  return new URL(file, importMetaUrl ?? "file:///bundled/").href;
}
