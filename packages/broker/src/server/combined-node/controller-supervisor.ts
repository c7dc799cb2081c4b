import type { Clock, Logger } from "@naru/runtime";

const BACKOFF_MS_MIN = 1_000;
const BACKOFF_MS_MAX = 30_000;

/** A running Apache Kafka controller. */
export interface ControllerProcess {
  /** Resolves to a description of the exit, with the last errors that the process logged. */
  readonly exited: Promise<string>;
  stop(): Promise<void>;
}

export interface SupervisorOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Resolves when the controller may be launched again. The signal is aborted by `stop`. */
  untilLaunchable?(signal: AbortSignal): Promise<void>;
  /** Throws if the controller must not start. */
  launch(): ControllerProcess;
  /** Called if the controller exits before `keepRunning`, or cannot be launched again. */
  onFailure(error: unknown): void;
}

/** Runs a controller, and restarts it with exponential backoff once the node has started. */
export class ControllerSupervisor {
  readonly #options: SupervisorOptions;
  readonly #stop = new AbortController();
  #process: ControllerProcess;
  #restarts = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#process = options.launch();
    this.#supervise().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) options.onFailure(error);
    });
  }

  /** An exit before this call usually means a configuration error, which a restart cannot fix. */
  keepRunning(): void {
    this.#restarts = true;
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#process.stop();
  }

  async #supervise(): Promise<void> {
    const { clock, logger } = this.#options;
    const { signal } = this.#stop;
    for (let backoffMs = 0; ; this.#process = this.#options.launch()) {
      const startedMs = clock.monotonicMs();
      const exit = await this.#process.exited;
      signal.throwIfAborted();
      if (!this.#restarts) throw new Error(exit);
      const wasStable = clock.monotonicMs() - startedMs > BACKOFF_MS_MAX;
      backoffMs = Math.min(Math.max(wasStable ? 0 : 2 * backoffMs, BACKOFF_MS_MIN), BACKOFF_MS_MAX);
      logger.error(`Restarting the controller in ${backoffMs / 1_000} s. ${exit}`);
      await clock.after(backoffMs, signal);
      await this.#options.untilLaunchable?.(signal);
      signal.throwIfAborted();
    }
  }
}
