import type { Clock, Logger } from "@naru/runtime";
import { RESTART_GRACE_MS } from "./restart-rules.ts";

const BACKOFF_MS_MIN = 1_000;
const BACKOFF_MS_MAX = 30_000;
const SHUTDOWN_GRACE_MS = 15_000;

/** A running Apache Kafka controller. */
export interface ControllerProcess {
  /** Resolves to a description of the exit, with the last errors that the process logged. */
  readonly exited: Promise<string>;
  /** Requests a shutdown, and kills the process if it is still running after `graceMs`. */
  stop(graceMs: number): Promise<void>;
}

export interface SupervisorOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Resolves when the controller may be launched again. The signal is aborted by `stop`. */
  untilLaunchable?(signal: AbortSignal): Promise<void>;
  /** Throws if the controller must not start. */
  launch(): ControllerProcess;
  /** Called if the controller exits before `enableRestarts`, or cannot be launched again. */
  onFailure(error: unknown): void;
}

/** Runs a controller, and restarts it with exponential backoff once the node has started. */
export class ControllerSupervisor {
  readonly restartCounts = { exit: 0, hang: 0, certificate: 0 };
  /** Called after each launch but the first. */
  onLaunch = (): void => {};
  readonly #options: SupervisorOptions;
  readonly #stop = new AbortController();
  #process: ControllerProcess;
  #isRunning = true;
  #shouldRestart = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#process = options.launch();
    this.#supervise().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) options.onFailure(error);
    });
  }

  /** The process, unless it has exited or is being restarted. */
  get runningProcess(): ControllerProcess | undefined {
    return this.#isRunning ? this.#process : undefined;
  }

  /** Aborted by `stop`. */
  get stopSignal(): AbortSignal {
    return this.#stop.signal;
  }

  /** An exit before this call usually means a configuration error, which a restart cannot fix. */
  enableRestarts(): void {
    this.#shouldRestart = true;
  }

  /** Stops the running process. The next one is launched only after its exit. */
  restart(reason: "hang" | "certificate"): Promise<void> {
    this.restartCounts[reason] += 1;
    this.#isRunning = false;
    return this.#process.stop(RESTART_GRACE_MS);
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#process.stop(SHUTDOWN_GRACE_MS);
  }

  async #supervise(): Promise<void> {
    const { clock, logger } = this.#options;
    const { signal } = this.#stop;

    for (let backoffMs = 0; ; this.#relaunch()) {
      const startedMs = clock.monotonicMs();
      const exit = await this.#process.exited;
      signal.throwIfAborted();

      if (this.#isRunning) {
        this.#isRunning = false;
        if (!this.#shouldRestart) throw new Error(exit);

        this.restartCounts.exit += 1;
        const wasStable = clock.monotonicMs() - startedMs > BACKOFF_MS_MAX;
        backoffMs = Math.min(
          Math.max(wasStable ? 0 : 2 * backoffMs, BACKOFF_MS_MIN),
          BACKOFF_MS_MAX,
        );
        logger.error(`Restarting the controller in ${backoffMs / 1_000} s. ${exit}`);
        await clock.after(backoffMs, signal);
      }

      await this.#options.untilLaunchable?.(signal);
      signal.throwIfAborted();
    }
  }

  #relaunch(): void {
    this.#process = this.#options.launch();
    this.#isRunning = true;
    this.onLaunch();
  }
}
