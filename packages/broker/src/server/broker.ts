import type { ListenerAddress } from "../network/socket-server.ts";
import type { ClientOptions, ClientSettings } from "./security/test-security.ts";

/**
 * A running broker. `await using broker = await startBroker()` closes it at the end of its scope.
 */
export interface Broker extends AsyncDisposable {
  /**
   * Bootstrap address for clients on this machine, as `host:port`. Comma-separated if there are
   * several listeners.
   */
  readonly bootstrapServers: string;
  /** Bootstrap address for containers on this machine, if the broker has a listener for them. */
  readonly containerBootstrapServers?: string | undefined;
  /** Addresses that the broker listens on. An empty host means all interfaces. */
  readonly endpoints: readonly ListenerAddress[];
  /** Addresses advertised to clients (`advertised.listeners`). */
  readonly advertisedListeners: readonly ListenerAddress[];
  /**
   * Address at which other brokers reach this node's controller, or undefined if it has no
   * CONTROLLER listener.
   */
  readonly controllerEndpoint: ListenerAddress | undefined;
  /** URL of the Prometheus endpoint, if `naru.metrics.port` is set. */
  readonly metricsUrl?: string | undefined;
  readonly clusterId: string;
  readonly nodeId: number;
  /** Path of the data directory, or undefined in memory mode. */
  readonly dataDir: string | undefined;
  /**
   * Resolves after `close`. Rejects if the broker stops on a fatal error, such as a disk failure.
   */
  readonly closed: Promise<void>;
  /**
   * Returns KafkaJS client settings for a user in `security.users`, or for a superuser if `user` is
   * omitted. Throws a TypeError for an unknown user.
   */
  clientSettings(user?: string): ClientSettings;
  /** Like `clientSettings`, but returns options for Naru's client. */
  clientOptions(user?: string): ClientOptions;
  /**
   * Shuts down gracefully. All records are synced to disk, so the next startup skips log recovery.
   */
  close(): Promise<void>;
}
