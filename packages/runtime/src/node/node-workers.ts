import { existsSync } from "node:fs";
import type { Worker } from "node:worker_threads";
import { advise, thisProcess } from "../advise.ts";

import { toError } from "../is-error.ts";
import type { Job, Workers } from "../workers.ts";
import { nodeThreads } from "./lazy-modules.ts";
import { setTimeout } from "./real-time.ts";

/**
 * The worker's code. It is a string, so that it also exists in a bundle. It uses a dynamic import,
 * because the process's flags determine whether it runs as CommonJS or as an ES module.
 */
const threadSource = `
import("node:worker_threads").then(({ parentPort }) => {
  const modules = new Map();
  let job;
  parentPort.on("message", async ({ moduleUrl, exportName, input, abort }) => {
    if (abort !== undefined) {
      job.abort(abort.reason);
      return;
    }
    job = new AbortController();
    try {
      if (!modules.has(moduleUrl)) modules.set(moduleUrl, await import(moduleUrl));
      const run = modules.get(moduleUrl)[exportName];
      if (typeof run !== "function") {
        throw new Error(moduleUrl + ": has no function named " + exportName +
          ". A job names an export of its module.");
      }
      parentPort.postMessage({ output: await run(input, job) });
    } catch (error) {
      parentPort.postMessage({ error });
    }
  });
});
`;

/** How long a job may keep running after an abort, before its thread is terminated. */
const ABORTED_JOB_MS_MAX = 1_000;

interface Task {
  readonly job: Job<never, unknown>;
  readonly input: unknown;
  readonly transfer: ArrayBuffer[];
  readonly signal: AbortSignal | undefined;
  readonly resolve: (output: never) => void;
  readonly reject: (error: unknown) => void;
}

interface Thread {
  readonly worker: Worker;
  task: Task | undefined;
  onAbort: () => void;
}

/** A pool of worker threads that start on demand. Each runs one job at a time. */
export class NodeWorkers implements Workers {
  readonly #threadCountMax: number;
  readonly #threads = new Set<Thread>();
  readonly #waiting: Task[] = [];
  /** The located modules. A search blocks on the file system. */
  readonly #moduleUrls = new Map<string, string | undefined>();
  #isClosed = false;

  constructor(threadCountMax: number) {
    this.#threadCountMax = threadCountMax;
  }

  run<Input, Output>(
    job: Job<Input, Output>,
    input: Input,
    transfer: ArrayBuffer[] = [],
    signal?: AbortSignal,
  ): Promise<Awaited<Output>> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) {
        reject(new Error("workers: cannot run a job because the pool is closed."));
        return;
      }

      const moduleUrl = this.#moduleUrls.getOrInsertComputed(job.moduleUrl, locateModule);
      if (moduleUrl === undefined && job.moduleUrl.endsWith(".job.ts")) {
        resolve(runOnMainThread(job, input, signal));
        return;
      }

      const located = { ...job, moduleUrl: moduleUrl ?? job.moduleUrl };
      this.#waiting.push({ job: located, input, transfer, signal, resolve, reject });
      this.#assign();
    });
  }

  threads(count: number): Workers {
    return new NodeWorkers(count);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const closedError = new Error("workers: the pool was closed before the job finished.");
    for (const task of this.#waiting.splice(0)) task.reject(closedError);
    const threads = [...this.#threads];
    this.#threads.clear();
    await Promise.all(
      threads.map(async (thread) => {
        thread.task?.reject(closedError);
        await thread.worker.terminate();
      }),
    );
  }

  #assign(): void {
    while (this.#waiting.length > 0) {
      const thread = this.#idleThread();
      if (thread === undefined) return;

      const task = this.#waiting.shift()!;
      if (task.signal?.aborted === true) {
        task.reject(task.signal.reason);
        continue;
      }

      const { moduleUrl, exportName } = task.job;
      const message = { moduleUrl, exportName, input: task.input };
      try {
        thread.worker.postMessage(message, task.transfer);
      } catch (error) {
        // The input cannot be cloned.
        task.reject(error);
        continue;
      }

      thread.task = task;
      // A thread keeps the process alive only while it runs a job.
      thread.worker.ref();
      thread.onAbort = () => abort(thread, task);
      task.signal?.addEventListener("abort", thread.onAbort);
    }
  }

  #idleThread(): Thread | undefined {
    for (const thread of this.#threads) if (thread.task === undefined) return thread;
    if (this.#threads.size >= this.#threadCountMax) return undefined;

    const worker = new (nodeThreads().Worker)(threadSource, { eval: true });
    const thread: Thread = { worker, task: undefined, onAbort: () => {} };
    thread.worker.unref();

    thread.worker.on("message", (reply: { output?: unknown; error?: unknown }) => {
      const task = thread.task;
      thread.task = undefined;
      task?.signal?.removeEventListener("abort", thread.onAbort);
      thread.worker.unref();
      if ("error" in reply) task?.reject(reply.error);
      else task?.resolve(reply.output as never);
      this.#assign();
    });
    // If a thread crashes (out of memory, an uncloneable reply), only its own job fails.
    thread.worker.on("error", (error) => this.#onThreadFailure(thread, error));
    thread.worker.on("exit", (code) => {
      this.#onThreadFailure(
        thread,
        new Error(`workers: a thread exited with code ${code} during a job.`),
      );
    });

    this.#threads.add(thread);
    return thread;
  }

  #onThreadFailure(thread: Thread, error: unknown): void {
    if (!this.#threads.delete(thread)) return;
    thread.task?.reject(error);
    thread.task = undefined;
    this.#assign();
  }
}

/** The fallback for an application that bundles Naru, and therefore lacks the job modules. */
async function runOnMainThread<Input, Output>(
  job: Job<Input, Output>,
  input: Input,
  signal = new AbortController().signal,
): Promise<Awaited<Output>> {
  advise(
    thisProcess,
    "NARU_NO_WORKER_THREADS",
    "Naru's worker thread modules were not found, so their work runs on the main thread. " +
      "To use worker threads, mark Naru as external in your bundler.",
  );

  signal.throwIfAborted();
  return await job.run(input, { signal });
}

/** Signals the job, and terminates the thread if the job keeps running, as a busy loop would. */
function abort(thread: Thread, task: Task): void {
  if (thread.task !== task) return;
  const { reason } = task.signal!;
  const { message } = toError(reason);
  thread.worker.postMessage({ abort: { reason: new Error(message) } }, []);
  const timer = setTimeout(() => {
    if (thread.task === task) void thread.worker.terminate();
  }, ABORTED_JOB_MS_MAX);
  timer.unref();
}

/**
 * Resolves a module URL. If `name.ts` was compiled, returns its `.js`, `.mjs` or `.cjs` sibling.
 * Returns undefined if there is no such file.
 */
export function locateModule(moduleUrl: string): string | undefined {
  if (!moduleUrl.startsWith("file:")) return moduleUrl;
  const stem = moduleUrl.replace(/\.ts$/, "");
  const names = [moduleUrl, ...[".js", ".mjs", ".cjs"].map((extension) => stem + extension)];
  return names.find((name) => existsSync(new URL(name)));
}
