import {
  openConnection,
  type ApiCall,
  type BrokerConnection,
  type SecurityOptions,
} from "@naru/connection";
import type { BrokerAddress } from "@naru/connection";
import type { Runtime } from "@naru/runtime";
import { SharedConnection } from "./shared-connection.ts";

export interface OtherBrokersOptions {
  readonly runtime: Runtime;
  /** Returns the TLS and SASL settings for a new connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly nodeId: number;
  /** Suffix of the client id. Default: "coordinators". */
  readonly purpose?: string;
  /** Returns a broker's inter-broker address. Throws if it has none. */
  readonly addressOf: (nodeId: number) => BrokerAddress;
  readonly isFenced: (nodeId: number) => boolean;
  readonly timeoutMs: () => number;
}

/** Sends the coordinators' requests to other brokers, over one connection per broker. */
export class OtherBrokers {
  readonly #options: OtherBrokersOptions;
  readonly #connections = new Map<number, SharedConnection>();
  #isClosed = false;

  constructor(options: OtherBrokersOptions) {
    this.#options = options;
  }

  async request<RequestDraft, Response>(
    nodeId: number,
    call: ApiCall<RequestDraft, Response>,
    draft: RequestDraft,
  ): Promise<Response> {
    const sharedConnection =
      this.#connections.get(nodeId) ??
      new SharedConnection((signal) => this.#connect(nodeId, signal));
    this.#connections.set(nodeId, sharedConnection);
    const connection = await sharedConnection.get();
    return connection.request(call, draft);
  }

  /** Closes the connection to a fenced broker, so that its requests fail and can be rerouted. */
  disconnect(nodeId: number): void {
    this.#connections.get(nodeId)?.close();
    this.#connections.delete(nodeId);
  }

  close(): void {
    this.#isClosed = true;
    for (const nodeId of this.#connections.keys()) this.disconnect(nodeId);
  }

  async #connect(nodeId: number, signal: AbortSignal): Promise<BrokerConnection> {
    if (this.#isClosed) throw new Error("This broker is stopping.");
    // A request that was batched before the fencing would otherwise wait for its timeout.
    if (this.#options.isFenced(nodeId)) throw new Error(`Broker ${nodeId} is fenced.`);

    const address = this.#options.addressOf(nodeId);
    const { runtime, nodeId: localNodeId, timeoutMs, purpose = "coordinators" } = this.#options;
    const options = {
      runtime,
      clientId: `broker-${localNodeId}-${purpose}`,
      connectTimeoutMs: timeoutMs(),
      requestTimeoutMs: timeoutMs(),
      ...this.#options.security?.(),
    };
    return openConnection(address, options, signal);
  }
}
