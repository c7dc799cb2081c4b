import {
  apiCall,
  type ApiCall,
  type BrokerAddress,
  type BrokerConnection,
  type ConnectionOptions,
} from "@naru/connection";
import {
  isErrorNamed,
  silentLogger,
  type Logger,
  type Runtime,
  type TlsOptions,
} from "@naru/runtime";
import { apis, ConnectionError, isConnectionError, ProtocolError } from "@naru/protocol";
import { decodeMetadataResponse, encodeMetadataRequest } from "@naru/protocol/messages/metadata";
import { defaultRetryPolicy, withRetries, type RetryOptions, type RetryPolicy } from "../retry.ts";
import { parseBootstrapServers } from "./bootstrap-servers.ts";
import { clusterViewOf, isUnsettled, type ClusterView, type TopicView } from "./cluster-view.ts";
import { Connections } from "./connections.ts";
import { Coordinators } from "./coordinators.ts";
import {
  controllersCall,
  controllersRequest,
  controllersViewOf,
  notForControllers,
} from "./controllers.ts";
import { Metadata } from "./metadata.ts";
import { MetadataUpdates } from "./metadata-updates.ts";

export interface ClusterOptions extends Pick<
  ConnectionOptions,
  "sasl" | "loginTimeoutMs" | "renewLoginBeforeMs" | "maxInFlightRequests" | "watch"
> {
  readonly runtime: Runtime;
  /** `host:port` of one broker or several, by comma or as a list: any of them will do. */
  readonly bootstrapServers: string | readonly string[];
  /** Who they are. Controllers answer some of what an `Admin` asks, and nothing of topics. */
  readonly endpoints?: "brokers" | "controllers";
  readonly clientId?: string;
  readonly logger?: Logger;
  readonly connectTimeoutMs?: number;
  readonly requestTimeoutMs?: number;
  readonly reconnectBackoffMs?: number;
  readonly reconnectBackoffMaxMs?: number;
  readonly connectionsMaxIdleMs?: number;
  readonly metadataMaxAgeMs?: number;
  readonly retry?: RetryPolicy;
  /** Encrypts every connection. */
  readonly tls?: TlsOptions | undefined;
  /** Asked for new bootstrap servers whenever no broker has answered. */
  readonly rebootstrap?: (() => Promise<readonly string[]>) | undefined;
}

/** Kafka's defaults; its keys are in the table of client configurations. */
const defaults = {
  clientId: "naru",
  connectTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  reconnectBackoffMs: 50,
  reconnectBackoffMaxMs: 1_000,
  connectionsMaxIdleMs: 540_000,
};
const METADATA_MAX_AGE_MS = 300_000;

export interface NodeRequestOptions {
  readonly timeoutMs?: number;
  /** A Produce with acks=0. */
  readonly isUnanswered?: boolean;
  /**
   * A connection of its own for requests that wait at the broker: what is sent on the shared one
   * would wait behind them, for a broker answers each connection in order.
   */
  readonly lane?: string;
}

export interface Closable {
  close(options?: { readonly timeoutMs?: number }): Promise<void>;
}

const metadataCall = apiCall(apis.Metadata, encodeMetadataRequest, decodeMetadataResponse);

/** A Kafka cluster as its clients share it: the connections, and one copy of its metadata. */
export class Cluster {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly retry: RetryPolicy;
  readonly requestTimeoutMs: number;
  readonly metadata = new Metadata();
  readonly updates: MetadataUpdates;
  readonly coordinators: Coordinators = new Coordinators(this);
  /** Producers and consumers that are closed with their `Kafka`, unless they were before. */
  readonly clients = new Set<Closable>();
  #bootstrap: readonly BrokerAddress[];
  readonly #rebootstrap: ClusterOptions["rebootstrap"];
  readonly #isOfControllers: boolean;
  readonly #connections: Connections;
  /** Brokers that were reached and did not answer in time, as `host:port`. */
  readonly #silent = new Set<string>();

  constructor(options: ClusterOptions) {
    const { runtime, retry = defaultRetryPolicy } = options;
    this.runtime = runtime;
    this.logger = options.logger ?? silentLogger;
    this.retry = retry;
    this.requestTimeoutMs = options.requestTimeoutMs ?? defaults.requestTimeoutMs;
    this.#bootstrap = parseBootstrapServers(options.bootstrapServers);
    this.#rebootstrap = options.rebootstrap;
    this.#isOfControllers = options.endpoints === "controllers";
    this.#connections = new Connections({ ...defaults, ...options });
    this.updates = new MetadataUpdates({
      metadata: this.metadata,
      clock: runtime.clock,
      logger: this.logger,
      metadataMaxAgeMs: options.metadataMaxAgeMs ?? METADATA_MAX_AGE_MS,
      retryBackoffMs: retry.backoffMs,
      ask: (topics, asked) => this.#ask(topics, asked),
    });
  }

  /** `host:port` of each, by comma. */
  get bootstrapServers(): string {
    return this.#bootstrap.map(nameOf).join(", ");
  }

  /** Tries again what fails for a while, as the cluster's retry policy says. */
  withRetries<T>(
    what: string,
    attempt: () => Promise<T>,
    options: Pick<RetryOptions, "mayRetry" | "signal"> & { readonly timeoutMs?: number } = {},
  ): Promise<T> {
    const { clock, random } = this.runtime;
    const policy = { ...this.retry, timeoutMs: options.timeoutMs ?? this.retry.timeoutMs };
    return withRetries(what, { ...options, clock, random, policy }, attempt);
  }

  /** Sends to any broker: to those that are known first, and among them to those that answered. */
  async requestAny<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
  ): Promise<Response> {
    let last: unknown;
    for (const address of this.#addresses()) {
      const name = nameOf(address);
      try {
        const response = await (await this.#connections.to(address)).request(call, request);
        this.#silent.delete(name);
        return response;
      } catch (error) {
        if (isErrorNamed(error, "TimeoutError")) this.#silent.add(name);
        else if (!isConnectionError(error)) throw error;
        last = error;
      }
    }
    if (this.#rebootstrap !== undefined) {
      this.#bootstrap = parseBootstrapServers(await this.#rebootstrap());
    }
    // It says more: somebody is there.
    const hasHungUp = isErrorNamed(last, "ConnectionError") && last.cause === undefined;
    if (hasHungUp || isErrorNamed(last, "TimeoutError")) throw last;
    throw new ConnectionError(
      `none of ${this.bootstrapServers} answered, ` +
        `expected a Kafka broker at one of them. Is it running?`,
      { cause: last },
    );
  }

  /** Sends to one broker by its node id. */
  async requestNode<RequestDraft, Response>(
    nodeId: number,
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
    options: NodeRequestOptions = {},
  ): Promise<Response> {
    return (await this.connection(nodeId, options.lane)).request(call, request, options);
  }

  /** The open connection to a broker, at once when there is one. */
  connection(nodeId: number, lane?: string): BrokerConnection | Promise<BrokerConnection> {
    const broker = this.metadata.brokers.get(nodeId);
    return broker === undefined
      ? this.#connectToUnknown(nodeId, lane)
      : this.#connections.to(broker, lane);
  }

  /** Ends the connections of one lane; what still waits there for an answer fails. */
  closeLane(lane: string): void {
    this.#connections.closeLane(lane);
  }

  /**
   * Asks now, and returns what this one response says; null asks for all topics, a list for these
   * (which the broker may create).
   */
  async refresh(
    topics: readonly string[] | null,
    options: { readonly allowAutoTopicCreation?: boolean } = {},
  ): Promise<ClusterView> {
    const view = await this.#ask(topics, options);
    this.metadata.merge(view);
    return view;
  }

  /** The topic once all its partitions have leaders, or UNKNOWN_TOPIC_OR_PARTITION in the end. */
  async topic(
    name: string,
    options: { readonly allowAutoTopicCreation?: boolean } = {},
  ): Promise<TopicView> {
    const attempt = async (): Promise<TopicView> => {
      const topic = (await this.refresh([name], options)).topics.get(name);
      if (topic !== undefined && topic.error === "NONE" && !isUnsettled(topic)) return topic;
      const error = topic?.error ?? "NONE";
      throw new ProtocolError(
        error === "NONE" ? "LEADER_NOT_AVAILABLE" : error,
        `topic ${name}: it is not ready, the broker answered ${error}.`,
        { topic: name },
      );
    };
    const isAwaited = options.allowAutoTopicCreation === true;
    const mayRetry = ({ code }: { code: string }, attempts: number): boolean => {
      const isUnknown = code === "UNKNOWN_TOPIC_OR_PARTITION";
      return !isUnknown || isAwaited || attempts < UNKNOWN_TOPIC_ATTEMPTS;
    };
    return this.withRetries(`topic ${name}`, attempt, { mayRetry });
  }

  /** Ends all connections; what still waits for an answer fails. */
  close(): void {
    this.updates.close();
    this.#connections.close();
  }

  async #ask(
    topics: readonly string[] | null,
    options: { readonly allowAutoTopicCreation?: boolean },
  ): Promise<ClusterView> {
    if (this.#isOfControllers) {
      if (topics === null || topics.length > 0) throw notForControllers();
      return controllersViewOf(await this.requestAny(controllersCall, controllersRequest));
    }
    return clusterViewOf(
      await this.requestAny(metadataCall, {
        topics: topics === null ? null : topics.map((name) => ({ name })),
        allowAutoTopicCreation: options.allowAutoTopicCreation ?? false,
      }),
    );
  }

  /** Known brokers, then those of `bootstrap.servers`; the ones that failed lately come last. */
  #addresses(): BrokerAddress[] {
    const { brokers, controllerId } = this.metadata;
    // Among controllers, only the active one answers most requests.
    const active = this.#isOfControllers ? brokers.get(controllerId) : undefined;
    const known = [...(active ? [active] : []), ...brokers.values(), ...this.#bootstrap];
    const addresses = [...new Map(known.map((address) => [nameOf(address), address])).values()];
    // A broker that has lost power ends no connection: each lane would find that out by itself.
    const silent = new Set([...this.#silent, ...this.#connections.timedOut()]);
    const hasFailed = (address: BrokerAddress): boolean =>
      silent.has(nameOf(address)) || this.#connections.isResting(address);
    return addresses.toSorted((a, b) => Number(hasFailed(a)) - Number(hasFailed(b)));
  }

  async #connectToUnknown(nodeId: number, lane?: string): Promise<BrokerConnection> {
    const { brokers } = await this.refresh([]);
    const broker = brokers.get(nodeId);
    if (broker !== undefined) return this.#connections.to(broker, lane);
    throw new ConnectionError(
      `broker ${nodeId}: it is not in the cluster's metadata, which names ${[...brokers.keys()].join(", ")}.`,
    );
  }
}

function nameOf({ host, port }: BrokerAddress): string {
  return `${host}:${port}`;
}

/** A topic that was just created may be unknown to the broker asked for a moment. */
const UNKNOWN_TOPIC_ATTEMPTS = 3;
