import type { Runtime, Timer, Workers } from "@naru/runtime";
import { refusal } from "../input.ts";
import { expressionFaults } from "./expression-faults.ts";
import type { Chunk } from "./fetch-chunk.ts";
import { SchemaRegistry, type Schemas } from "./schema-registry.ts";
import { sieveJob, type SieveOrder, type Sifted } from "./sieve.job.ts";

const THREADS = 2;
/** For one chunk, which takes milliseconds unless a pattern backtracks without end. */
const CHUNK_MS_MAX = 30_000;
/** Threads give their memory back when nobody has read records for so long. */
const IDLE_MS = 2 * CHUNK_MS_MAX;

/**
 * Opens, decodes and filters records on threads. Bytes and expressions come from strangers:
 * whatever they cost, the monitor and other pages go on, and a thread that does not stop is ended.
 */
export class Sieves {
  readonly #runtime: Runtime;
  readonly #registry: SchemaRegistry | undefined;
  #threads: Workers | undefined;
  #idle: Timer | undefined;

  constructor(runtime: Runtime, schemaRegistry: string | undefined) {
    this.#runtime = runtime;
    this.#registry =
      schemaRegistry === undefined ? undefined : new SchemaRegistry(schemaRegistry, runtime.clock);
  }

  /** Throws a refusal with all that is wrong with the order's expression. */
  check({ mode, filter }: SieveOrder): void {
    const faults = mode === "cel" && filter !== "" ? expressionFaults(filter) : [];
    if (faults.length > 0) throw refusal(400, faults.join("\n"));
  }

  async sift(order: SieveOrder, chunk: Chunk, signal: AbortSignal): Promise<Sifted> {
    const first = await this.#run(
      { order, chunk, schemas: this.#registry?.usedIn(order.topic) },
      signal,
    );
    if (this.#registry === undefined || first.missingSchemaIds.length === 0) return first;
    await this.#registry.load(order.topic, first.missingSchemaIds);
    return this.#run({ order, chunk, schemas: this.#registry.usedIn(order.topic) }, signal);
  }

  async close(): Promise<void> {
    const threads = this.#threads;
    this.#threads = undefined;
    this.#idle?.cancel();
    await threads?.close();
  }

  async #run(
    input: { order: SieveOrder; chunk: Chunk; schemas: Schemas | undefined },
    signal: AbortSignal,
  ): Promise<Sifted> {
    const { clock, workers } = this.#runtime;
    signal.throwIfAborted();
    this.#threads ??= workers.threads(THREADS);
    this.#idle?.cancel();
    this.#idle = clock.schedule(IDLE_MS, () => void this.close());
    const late = new AbortController();
    const timer = clock.schedule(CHUNK_MS_MAX, () => late.abort());
    try {
      return await this.#threads.run(sieveJob, input, [], AbortSignal.any([signal, late.signal]));
    } catch (error) {
      if (!late.signal.aborted) throw error;
      throw refusal(
        400,
        `The search took more than ${CHUNK_MS_MAX / 1_000} s for one Fetch, and was ended. Try a simpler expression.`,
      );
    } finally {
      timer.cancel();
    }
  }
}
