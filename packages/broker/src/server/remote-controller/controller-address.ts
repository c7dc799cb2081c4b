import {
  openConnection,
  type BrokerAddress,
  type BrokerConnection,
  type SecurityOptions,
} from "@naru/connection";
import { messageOf, type Logger, type Runtime } from "@naru/runtime";

export interface ControllerAddressOptions {
  readonly runtime: Runtime;
  /** TLS and login of the next connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly nodeId: number;
  /** `controller.quorum.bootstrap.servers` */
  readonly bootstrap: readonly BrokerAddress[];
  readonly timeoutMs: number;
}

/** How long to rest when no controller can be reached. */
const REST_MS = 100;

/** Knows where the leader of the metadata quorum is, and connects to it. */
export class ControllerAddress {
  readonly #options: ControllerAddressOptions;
  /** Learned from answers; undefined: any address of the bootstrap list may know. */
  #leader: BrokerAddress | undefined;
  #next = 0;
  #isAway = false;

  constructor(options: ControllerAddressOptions) {
    this.#options = options;
  }

  /** An answer has named the leader. */
  found(address: BrokerAddress): void {
    this.#leader = address;
  }

  /** The leader did not answer, or is none any more. */
  lost(): void {
    this.#leader = undefined;
  }

  /** One attempt; rejects when nobody is there. */
  async connect(signal?: AbortSignal): Promise<BrokerConnection> {
    const { runtime, nodeId, bootstrap, timeoutMs } = this.#options;
    const address = this.#leader ?? bootstrap[this.#next % bootstrap.length]!;
    this.#next += 1;
    const timeouts = { connectTimeoutMs: timeoutMs, requestTimeoutMs: timeoutMs };
    try {
      const options = {
        runtime,
        clientId: `broker-${nodeId}`,
        ...timeouts,
        ...this.#options.security?.(),
      };
      return await openConnection(address, options, signal);
    } catch (error) {
      this.#leader = undefined;
      throw error;
    }
  }

  /** The controller is followed. Says so when it was away. */
  answers(): void {
    if (this.#isAway) this.#options.logger.info("The controller can be reached again.");
    this.#isAway = false;
  }

  /** Says so once, and rests. */
  async away(error: unknown): Promise<void> {
    const { runtime, logger, bootstrap } = this.#options;
    if (!this.#isAway) {
      const places = bootstrap.map(({ host, port }) => `${host}:${port}`).join(", ");
      logger.warn(
        `No controller answers at ${places}, and is waited for. Until then nothing is elected, ` +
          `created or changed. ${messageOf(error)}`,
      );
    }
    this.#isAway = true;
    await runtime.clock.after(REST_MS);
  }
}
