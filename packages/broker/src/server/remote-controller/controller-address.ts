import {
  openConnection,
  type BrokerAddress,
  type BrokerConnection,
  type SecurityOptions,
} from "@naru/connection";
import { messageOf, type Logger, type Runtime } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import {
  readKnownControllers,
  writeKnownControllers,
} from "../data-directory/known-controllers.ts";

export interface ControllerAddressOptions {
  readonly runtime: Runtime;
  /** Returns the TLS and SASL settings for a new connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly config: BrokerConfig;
  /** The data directory, where the voters are stored for the next startup. */
  readonly path: string;
}

/** The endpoints of one voter. */
type Listeners = readonly (BrokerAddress & { readonly name: string })[];

/** Backoff after a failed attempt to reach a controller. */
const BACKOFF_MS = 100;

/** Tracks the voters and the leader of the metadata quorum, and connects to the leader. */
export class ControllerAddress {
  readonly #options: ControllerAddressOptions;
  readonly #configured: readonly string[];
  #voters: readonly string[];
  /** The leader named in a response. If undefined, the known controllers are tried in rotation. */
  #leader: string | undefined;
  readonly #connections = new Set<BrokerConnection>();
  #nextIndex = 0;
  #failures = 0;
  /** The last write of the voters; undefined until the data directory is open. */
  #lastWrite: Promise<void> | undefined;

  constructor(options: ControllerAddressOptions) {
    this.#options = options;
    const { controllerQuorumBootstrapServers, controllerQuorumVoters } = options.config;
    const staticVoters = controllerQuorumVoters.map((voter) => voter.slice(voter.indexOf("@") + 1));
    this.#configured = [...new Set([...controllerQuorumBootstrapServers, ...staticVoters])];
    this.#voters = readKnownControllers(options.runtime.disk, options.path);
  }

  /** The configuration of the broker that connects. */
  get config(): BrokerConfig {
    return this.#options.config;
  }

  /** Whether another controller can take over when the leader is gone. */
  get hasMultipleVoters(): boolean {
    return this.#voterCount > 1;
  }

  /** Timeout of controller requests. A broker must be able to reconnect within its session. */
  get timeoutMs(): number {
    return this.#options.config.controllerQuorumRequestTimeoutMs;
  }

  /** Updates the known voters, using each one's endpoint for this broker's controller listener. */
  async updateVoters(voters: readonly Listeners[]): Promise<void> {
    const listenerName = this.#options.config.controllerListenerNames[0]?.toUpperCase();
    const endpoints = voters.flatMap(
      (each) => each.find(({ name }) => name === listenerName) ?? each[0] ?? [],
    );
    if (endpoints.length > 0) this.#voters = endpoints.map(serverOf).toSorted();
    if (this.#lastWrite !== undefined) await this.persistVoters();
  }

  /**
   * Writes the voters to the data directory, now and on every later change. Call it once locked.
   */
  async persistVoters(): Promise<void> {
    const { runtime, path } = this.#options;
    const write = (): Promise<void> => writeKnownControllers(runtime.disk, path, this.#voters);
    // Concurrent writes would share one temporary file.
    this.#lastWrite = this.#lastWrite?.then(write) ?? write();
    await this.#lastWrite;
  }

  /** Records the leader named in a response. */
  setLeader(address: BrokerAddress): void {
    this.#leader = serverOf(address);
  }

  /** Records that a controller did not respond or is not the leader. */
  invalidateLeader(address: BrokerAddress): void {
    if (this.#leader === serverOf(address)) this.#leader = undefined;
  }

  /** Makes one attempt to connect to the leader or, if that is unknown, to the next controller. */
  async connect(signal?: AbortSignal): Promise<BrokerConnection> {
    const { runtime, config } = this.#options;
    const candidates = [...new Set([...this.#configured, ...this.#voters])];
    const address = addressOf(this.#leader ?? candidates[this.#nextIndex++ % candidates.length]!);

    // With several controllers, the next one must be tried within the session.
    const connectTimeoutMs = this.hasMultipleVoters
      ? this.timeoutMs
      : config.socketConnectionSetupTimeoutMs;
    const timeouts = { connectTimeoutMs, requestTimeoutMs: this.timeoutMs };

    try {
      const options = {
        runtime,
        clientId: `broker-${config.nodeId}`,
        ...timeouts,
        ...this.#options.security?.(),
      };
      const connection = await openConnection(address, options, signal);

      for (const each of this.#connections) if (!each.isOpen) this.#connections.delete(each);
      this.#connections.add(connection);
      return connection;
    } catch (error) {
      this.invalidateLeader(address);
      throw error;
    }
  }

  /**
   * Records a successful fetch from the leader. Closes the connections to other controllers, so
   * that their pending requests fail and can be retried at the leader.
   */
  confirmLeader(address: BrokerAddress): void {
    this.setLeader(address);
    for (const each of this.#connections) if (serverOf(each.address) !== this.#leader) each.close();
    if (this.#failures >= this.#voterCount)
      this.#options.logger.info("The controller is reachable again.");
    this.#failures = 0;
  }

  /** Backs off after a failed attempt. Logs one warning after every controller has been tried. */
  async backOff(error: unknown): Promise<void> {
    const { runtime, logger } = this.#options;
    const isRedirect = this.#leader !== undefined && this.hasMultipleVoters;
    if (!isRedirect && ++this.#failures === this.#voterCount) {
      const addresses = (this.#voters.length > 1 ? this.#voters : this.#configured).join(", ");
      logger.warn(
        `No controller ${this.hasMultipleVoters ? "leads" : "answers"} at ${addresses}. Waiting for a ` +
          "controller. Leader elections and metadata changes are unavailable until then. " +
          messageOf(error),
      );
    }
    await runtime.clock.after(BACKOFF_MS);
  }

  get #voterCount(): number {
    return Math.max(this.#configured.length, this.#voters.length);
  }
}

/** Formats an address as in `controller.quorum.bootstrap.servers`. */
export function serverOf({ host, port }: BrokerAddress): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Splits `host:port`, and removes the brackets of an IPv6 address. */
export function addressOf(server: string): BrokerAddress {
  const colon = server.lastIndexOf(":");
  const host = server.slice(0, colon).replace(/^\[(.*)\]$/, "$1");
  return { host, port: Number(server.slice(colon + 1)) };
}
