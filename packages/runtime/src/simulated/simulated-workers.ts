import type { Clock } from "../clock.ts";
import type { Random } from "../random.ts";
import type { Job, Workers } from "../workers.ts";

/** Maximum duration of a job, in simulated time. */
const JOB_MS_MAX = 20;

/** Runs jobs on the main thread, after a delay that the seed determines. */
export class SimulatedWorkers implements Workers {
  readonly #clock: Clock;
  readonly #random: Random;
  #isClosed = false;

  constructor(options: { clock: Clock; random: Random }) {
    this.#clock = options.clock;
    this.#random = options.random;
  }

  run<Input, Output>(
    job: Job<Input, Output>,
    input: Input,
    transfer: ArrayBuffer[] = [],
    signal: AbortSignal = new AbortController().signal,
  ): Promise<Awaited<Output>> {
    return new Promise((resolve, reject) => {
      if (this.#isClosed) throw new Error("workers: cannot run a job because the pool is closed.");

      // Clone and transfer values as between real threads, so that no memory is shared.
      const clonedInput = structuredClone(input, { transfer });
      this.#clock.schedule(this.#random.next() * JOB_MS_MAX, () => {
        if (this.#isClosed) {
          reject(new Error("workers: the pool was closed before the job finished."));
          return;
        }
        const run = async (): Promise<Awaited<Output>> =>
          structuredClone(await job.run(clonedInput, { signal }));
        run().then(resolve, reject);
      });
    });
  }

  threads(): Workers {
    return new SimulatedWorkers({ clock: this.#clock, random: this.#random });
  }

  /** Rejects jobs that are submitted later. */
  async close(): Promise<void> {
    this.#isClosed = true;
  }
}
