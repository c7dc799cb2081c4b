import type { ListenerAddress } from "../network/socket-server.ts";
import type { ClientOptions, ClientSettings } from "./security/test-security.ts";

/**
 * A running broker. `await using broker = await startBroker()` closes it at the end of its scope.
 */
export interface Broker extends AsyncDisposable {
  /** Where clients on this machine connect: `host:port`, by comma for several listeners. */
  readonly bootstrapServers: string;
  /** The addresses that it listens on. An empty host stands for all addresses of the machine. */
  readonly endpoints: readonly ListenerAddress[];
  /** The addresses that clients learn from the broker: `advertised.listeners`. */
  readonly advertisedListeners: readonly ListenerAddress[];
  /** Where other brokers reach its controller; undefined without a CONTROLLER listener. */
  readonly controllerEndpoint: ListenerAddress | undefined;
  readonly clusterId: string;
  readonly nodeId: number;
  /** undefined when everything is kept in memory. */
  readonly dataDir: string | undefined;
  /** Resolves after `close`; rejects when the broker had to stop by itself (its disk failed). */
  readonly closed: Promise<void>;
  /** Whether its cluster has users or ACLs, and this broker is configured to check nobody. */
  readonly isUnguarded: boolean;
  /**
   * The settings of KafkaJS for a user of `security.users`; without a name for a superuser. Throws
   * a TypeError for another name.
   */
  clientSettings(user?: string): ClientSettings;
  /** The same for Naru's own client. */
  clientOptions(user?: string): ClientOptions;
  /** Stops cleanly: all records are synced, and the next start need not verify them. */
  close(): Promise<void>;
}
