import { LinkedAbortController, type Runtime, type Timer, type Workers } from "@naru/runtime";
import type { SchemaLookups } from "@naru/schema-registry/tools";
import { httpError } from "../input.ts";
import { filterErrors } from "./filter-errors.ts";
import type { Chunk } from "./fetch-chunk.ts";
import { TopicSchemas, type Schemas } from "./topic-schemas.ts";
import { filterJob, type FilterRequest, type FilterResult } from "./filter.job.ts";

const THREADS = 2;
/** The timeout for one chunk, which takes milliseconds unless a pattern backtracks endlessly. */
const CHUNK_MS_MAX = 30_000;
/** Idle time after which the threads exit and free their memory. */
const IDLE_MS = 2 * CHUNK_MS_MAX;

/**
 * Decompresses, decodes and filters records on worker threads. Records and expressions are
 * untrusted, so they must not block the monitor or other pages. A stuck thread is terminated.
 */
export class FilterWorkers {
  readonly #runtime: Runtime;
  readonly #registry: TopicSchemas | undefined;
  #threads: Workers | undefined;
  #idleTimer: Timer | undefined;

  constructor(runtime: Runtime, registry: SchemaLookups | undefined) {
    this.#runtime = runtime;
    this.#registry = registry && new TopicSchemas(registry);
  }

  /** Throws an HTTP error that lists all errors in the filter expression. */
  check({ mode, filter }: FilterRequest): void {
    const errors = mode === "cel" && filter !== "" ? filterErrors(filter) : [];
    if (errors.length > 0) throw httpError(400, errors.join("\n"));
  }

  async filter(request: FilterRequest, chunk: Chunk, signal: AbortSignal): Promise<FilterResult> {
    const first = await this.#run(
      { request, chunk, schemas: this.#registry?.usedIn(request.topic) },
      signal,
    );
    if (this.#registry === undefined || first.missingSchemaIds.length === 0) return first;
    await this.#registry.load(request.topic, first.missingSchemaIds);
    return this.#run({ request, chunk, schemas: this.#registry.usedIn(request.topic) }, signal);
  }

  async close(): Promise<void> {
    const threads = this.#threads;
    this.#threads = undefined;
    this.#idleTimer?.cancel();
    await threads?.close();
  }

  async #run(
    input: { request: FilterRequest; chunk: Chunk; schemas: Schemas | undefined },
    signal: AbortSignal,
  ): Promise<FilterResult> {
    const { clock, workers } = this.#runtime;
    signal.throwIfAborted();

    this.#threads ??= workers.threads(THREADS);
    this.#idleTimer?.cancel();
    this.#idleTimer = clock.schedule(IDLE_MS, () => void this.close());

    const timeout = new LinkedAbortController(signal);
    const timer = clock.schedule(CHUNK_MS_MAX, () => timeout.abort());
    try {
      return await this.#threads.run(filterJob, input, [], timeout.signal);
    } catch (error) {
      if (signal.aborted || !timeout.signal.aborted) throw error;
      throw httpError(
        400,
        "The search was cancelled because filtering one fetch took more than " +
          `${CHUNK_MS_MAX / 1_000} s. Try a simpler expression.`,
      );
    } finally {
      timer.cancel();
      timeout.unlink();
    }
  }
}
