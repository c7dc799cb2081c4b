/**
 * Work off the event loop. A job is a function that a module exports by name, so that it can run on
 * a thread, or in turn with everything else in a simulation.
 */
export interface Workers {
  /**
   * Runs `exportName` of the module at `moduleUrl` with `input`; `transfer` moves buffers, not
   * copies. The job has a signal that aborts with `signal`. A thread that is still busy a second
   * later is ended, and the promise rejects.
   */
  run<Input, Output>(
    job: Job<Input, Output>,
    input: Input,
    transfer?: ArrayBuffer[],
    signal?: AbortSignal,
  ): Promise<Awaited<Output>>;
  /** So many threads of their own, for work that others shall not wait for. */
  threads(count: number): Workers;
  close(): Promise<void>;
}

/**
 * A job lives in a module of its own, named `*.job.ts`, whose imports are few, and is defined as
 *
 *   const moduleUrl = jobUrl("./inflate.job.ts", import.meta.url);
 *   export const inflateJob = { moduleUrl, exportName: "inflate", run: inflate };
 *
 * The same address holds in sources, in compiled files and in a bundle: where no `.ts` file is
 * there, its `.js`, `.mjs` or `.cjs` neighbour is taken. Naru's bundles therefore contain each
 * `*.job.ts` as a separate file. An application's bundle does not, and there a job runs on the main
 * thread.
 */
export interface Job<Input, Output> {
  readonly moduleUrl: string;
  readonly exportName: string;
  /**
   * The same function, for a runtime without threads. Input and output must survive structured
   * clone.
   */
  readonly run: (input: Input, signal: AbortSignal) => Output;
}

/**
 * Returns the URL of a job's module. `importMetaUrl` is undefined in an application that was
 * bundled to CommonJS; the result then names no existing file.
 */
export function jobUrl(file: string, importMetaUrl: string | undefined): string {
  return new URL(file, importMetaUrl ?? "file:///bundled/").href;
}
