import { freePort } from "../ports.ts";
import type { RunningBroker, StartOptions, Target } from "./target.ts";

/** A broker that can be killed and restarted with the same data directory and port. */
export class RestartableBroker implements AsyncDisposable {
  readonly bootstrap: string;
  readonly directory: string;
  kills = 0;
  readonly #target: Target;
  readonly #options: StartOptions;
  #running: RunningBroker;

  private constructor(target: Target, options: StartOptions, running: RunningBroker) {
    this.#target = target;
    this.#options = options;
    this.#running = running;
    this.bootstrap = running.bootstrap;
    this.directory = running.directory;
  }

  static async start(
    target: Target,
    options: StartOptions & { readonly directory: string },
  ): Promise<RestartableBroker> {
    const optionsWithPort = { ...options, port: await freePort() };
    return new RestartableBroker(target, optionsWithPort, await target.start(optionsWithPort));
  }

  /** The running broker process. */
  get current(): RunningBroker {
    return this.#running;
  }

  /** Sends SIGKILL, restarts the broker, and resolves when it responds to requests. */
  async killAndStart(): Promise<void> {
    await this.#running.kill();
    this.kills += 1;
    this.#running = await this.#target.start(this.#options);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#running.kill();
  }
}
