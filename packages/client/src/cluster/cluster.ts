import type { ApiCall, BrokerAddress, BrokerConnection, ConnectionOptions } from "@naru/connection";
import {
  isErrorNamed,
  messageOf,
  silentLogger,
  toError,
  type Logger,
  type Runtime,
  type TlsOptions,
} from "@naru/runtime";
import { ConnectionError, isConnectionError, isProtocolError, ProtocolError } from "@naru/protocol";
import { describeClusterCall } from "@naru/protocol/messages/describe-cluster";
import { ErrorReporter } from "../error-reporter.ts";
import { defaultRetryPolicy, withRetries, type RetryOptions, type RetryPolicy } from "../retry.ts";
import { addressName } from "./address-name.ts";
import { parseBootstrapServers } from "./bootstrap-servers.ts";
import { BrokerHealth } from "./broker-health.ts";
import { BrokerWatch } from "./broker-watch.ts";
import {
  clusterViewOf,
  needsMetadataRetry,
  type ClusterView,
  type TopicView,
} from "./cluster-view.ts";
import { raceConnections, type RaceResult } from "./connection-race.ts";
import { Connections } from "./connections.ts";
import { Coordinators } from "./coordinators.ts";
import { controllersRequest, controllersViewOf, unsupportedByControllers } from "./controllers.ts";
import { CrossCheck, type Lookup } from "./cross-check.ts";
import { Metadata } from "./metadata.ts";
import { metadataCall } from "./metadata-call.ts";
import { MetadataUpdates } from "./metadata-updates.ts";
import { TestHooks, testHooksChannel } from "./test-hooks.ts";

export interface ClusterOptions extends Pick<
  ConnectionOptions,
  "sasl" | "loginTimeoutMs" | "renewLoginBeforeMs" | "maxInFlightRequests" | "watch"
> {
  readonly runtime: Runtime;
  /** `host:port` of one or more brokers, as a comma-separated string or a list. */
  readonly bootstrapServers: string | readonly string[];
  /** The kind of bootstrap server. Controllers support some `Admin` calls, but no topic calls. */
  readonly endpoints?: "brokers" | "controllers";
  readonly clientId?: string;
  readonly logger?: Logger;
  readonly connectTimeoutMs?: number;
  readonly requestTimeoutMs?: number;
  readonly reconnectBackoffMs?: number;
  readonly reconnectBackoffMaxMs?: number;
  readonly connectionsMaxIdleMs?: number;
  readonly metadataMaxAgeMs?: number;
  /** Whether several brokers must confirm the metadata. Default: true. */
  readonly metadataCrossCheck?: boolean | undefined;
  readonly retry?: RetryPolicy;
  /** Encrypts every connection. */
  readonly tls?: TlsOptions | undefined;
  /** Called to get new bootstrap servers whenever no broker responds. */
  readonly rebootstrap?: (() => Promise<readonly string[]>) | undefined;
}

/** Defaults for direct use of `Cluster`. The same keys are in the client configuration table. */
const defaults = {
  clientId: "naru",
  connectTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  reconnectBackoffMs: 50,
  reconnectBackoffMaxMs: 1_000,
  connectionsMaxIdleMs: 540_000,
};
const METADATA_MAX_AGE_MS = 300_000;
/** Maximum number of connection failures that one error message lists. */
const LISTED_FAILURES_MAX = 3;

export interface NodeRequestOptions {
  readonly timeoutMs?: number;
  /** How long the broker may hold the request on purpose, as in a long poll. Default: 0. */
  readonly maxWaitMs?: number;
  /** True if the request has no response, such as Produce with acks=0. */
  readonly isUnanswered?: boolean;
  /**
   * Name of a dedicated connection, for requests that block at the broker. A broker processes each
   * connection in order, so such a request would delay others on the shared one.
   */
  readonly lane?: string;
  /** Supplies the buffer for the response. */
  readonly allocate?: (bytes: number) => Uint8Array;
}

export interface Closable {
  close(options?: { readonly timeoutMs?: number }): Promise<void>;
}

/** The connections and cached metadata that the clients of one cluster share. */
export class Cluster {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly retry: RetryPolicy;
  readonly requestTimeoutMs: number;
  readonly health: BrokerHealth;
  readonly metadata: Metadata;
  readonly updates: MetadataUpdates;
  readonly crossCheck: CrossCheck;
  readonly coordinators: Coordinators = new Coordinators(this);
  /** Producers and consumers that are still open. They are closed with their `Kafka`. */
  readonly clients = new Set<Closable>();
  /** Running listeners. They are closed before the clients, which their handlers may use. */
  readonly listeners: Set<Closable> = new Set();
  readonly testHooks: TestHooks;
  /** Whether the client authenticates, with SASL or a certificate. */
  readonly hasCredentials: boolean;
  /** Shared by all admin calls, so that they log an outage once. */
  readonly adminOutages: ErrorReporter;
  #bootstrap: readonly BrokerAddress[];
  readonly #rebootstrap: ClusterOptions["rebootstrap"];
  readonly #usesControllers: boolean;
  readonly #connections: Connections;
  /** Undefined if the cross-check is turned off. */
  readonly #watch: BrokerWatch | undefined;
  /**
   * Calls in progress on the shared lane. One may have chosen a connection that still appears idle.
   */
  #sharedCallCount = 0;
  #needsFirstCheck = false;
  #firstCheck: Promise<void> | undefined;

  constructor(options: ClusterOptions) {
    const { runtime, retry = defaultRetryPolicy } = options;
    this.runtime = runtime;
    this.logger = options.logger ?? silentLogger;
    this.adminOutages = new ErrorReporter(this.logger, "admin", runtime.clock);
    this.retry = retry;
    this.hasCredentials = hasCredentials(options);
    this.testHooks = new TestHooks(runtime.clock);
    this.requestTimeoutMs = options.requestTimeoutMs ?? defaults.requestTimeoutMs;
    this.#bootstrap = parseBootstrapServers(options.bootstrapServers);
    this.#rebootstrap = options.rebootstrap;
    this.#usesControllers = options.endpoints === "controllers";

    const settings = { ...defaults, ...options };
    this.health = new BrokerHealth(settings, (address) => this.#connections.to(address));
    this.#connections = new Connections(settings, this.health);
    this.metadata = new Metadata(this.health);
    this.updates = new MetadataUpdates({
      metadata: this.metadata,
      clock: runtime.clock,
      logger: this.logger,
      metadataMaxAgeMs: options.metadataMaxAgeMs ?? METADATA_MAX_AGE_MS,
      retryBackoffMs: retry.backoffMs,
      requestMetadata: (topics, requestOptions) => this.#requestMetadata(topics, requestOptions),
    });

    const isEnabled = options.metadataCrossCheck !== false && !this.#usesControllers;
    this.crossCheck = new CrossCheck(this, this.#connections, { isEnabled });
    this.#watch = isEnabled ? new BrokerWatch(this, this.#connections) : undefined;

    this.#publishTestHooks();
  }

  /** The bootstrap servers as a comma-separated list of `host:port`. */
  get bootstrapServers(): string {
    return this.#bootstrap.map(addressName).join(", ");
  }

  /** The addresses with a pending attempt and no open connection, as `host:port`. */
  get connectingAddresses(): string[] {
    return this.#connections.connectingAddresses();
  }

  /** Retries transient failures according to the cluster's retry policy. */
  withRetries<T>(
    operation: string,
    attempt: () => Promise<T>,
    options: Pick<RetryOptions, "mayRetry" | "signal"> & Lookup = {},
  ): Promise<T> {
    const { clock, random } = this.runtime;
    const policy = { ...this.retry, timeoutMs: options.timeoutMs ?? this.retry.timeoutMs };
    return withRetries(operation, { ...options, clock, random, policy }, attempt);
  }

  /** Sends a request to any broker, preferring known brokers that have responded before. */
  requestAny<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
  ): Promise<Response> {
    this.#watch?.onUse();
    return this.#onSharedLane(() => this.#requestAny(call, request));
  }

  #requestAny<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
  ): Promise<Response> {
    if (!this.#needsFirstCheck) return this.#tryAddresses(call, request);

    this.#firstCheck ??= this.#runFirstCheck().finally(() => (this.#firstCheck = undefined));
    return this.#firstCheck.then(() => this.#tryAddresses(call, request));
  }

  async #runFirstCheck(): Promise<void> {
    const request = { topics: [], allowAutoTopicCreation: false };
    const view = await this.#tryAddresses(metadataCall, request).then(clusterViewOf, (error) => {
      // A controller has no Metadata API, but may support the caller's request.
      if (!isProtocolError(error) || error.code !== "UNSUPPORTED_VERSION") throw error;
    });

    // A sole broker is not cached, because its advertised address may be unreachable.
    if (view !== undefined && view.brokers.size > 1) {
      this.metadata.merge(view);
      const respondingIds = await this.crossCheck.confirmLeaders([]);
      // Behind a tunnel, an advertised address can be unreachable, or belong to another cluster.
      for (const broker of this.metadata.brokers.values())
        if (!respondingIds.includes(broker.nodeId)) this.health.setSlow(broker, { isSlow: true });
    }
    this.#needsFirstCheck = false;
  }

  async #tryAddresses<RequestDraft, Response>(
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
  ): Promise<Response> {
    const failures: Error[] = [];
    for (let addresses = this.#addresses(); addresses.length > 0;) {
      const result = await this.#connectToAny(addresses);
      addresses = this.health.sort(addresses.filter((address) => address !== result.address));
      try {
        if ("error" in result) throw result.error;
        const response = await result.connection.request(call, request);
        this.health.onResponse(result.address);
        return response;
      } catch (error) {
        if (isErrorNamed(error, "TimeoutError")) this.health.onTimeout(result.address);
        else if (!isConnectionError(error)) throw error;
        failures.push(toError(error));
      }
    }

    const outage = this.#outageError(failures);
    this.health.onOutage(outage);
    if (this.#rebootstrap !== undefined) {
      this.#bootstrap = parseBootstrapServers(await this.#rebootstrap());
    }
    throw outage;
  }

  #outageError(failures: readonly Error[]): Error {
    const lastError = failures.at(-1);
    // A broker was reached, so the last error is more specific than the generic one below.
    const wasReached =
      isErrorNamed(lastError, "ConnectionError") && !isErrorNamed(lastError.cause, "NetworkError");
    if (wasReached || isErrorNamed(lastError, "TimeoutError")) return lastError;

    const reasons = failures
      .slice(-LISTED_FAILURES_MAX)
      .map((error) => messageOf(isErrorNamed(error.cause, "NetworkError") ? error.cause : error));
    const label = reasons.length === 1 ? "Last error" : "Last errors";
    return new ConnectionError(
      `no bootstrap server responded (${this.bootstrapServers}). Check that a Kafka broker ` +
        `is running at one of these addresses. ${label}: ${reasons.join(" ")}`,
      { cause: lastError },
    );
  }

  /** Sends a request to the broker with this node id. */
  requestNode<RequestDraft, Response>(
    nodeId: number,
    call: ApiCall<RequestDraft, Response>,
    request: RequestDraft,
    options: NodeRequestOptions = {},
  ): Promise<Response> {
    const send = async (): Promise<Response> => {
      const connection = await this.connection(nodeId, options.lane);
      const response = await connection.request(call, request, options);
      this.health.onResponse();
      return response;
    };
    return options.lane === undefined ? this.#onSharedLane(send) : send();
  }

  /** Returns the open connection to a broker, synchronously if one exists. */
  connection(nodeId: number, lane?: string): BrokerConnection | Promise<BrokerConnection> {
    this.#watch?.onUse();
    const broker = this.#usableBroker(nodeId);
    return broker === undefined
      ? this.#connectToUnknown(nodeId, lane)
      : this.#connections.getOrOpen(broker, lane);
  }

  /**
   * Moves the idle shared connection to a broker into a lane, which saves the TCP, TLS and SASL
   * handshakes. The shared lane reconnects when it is next used.
   */
  adoptConnection(nodeId: number, lane: string): void {
    const broker = this.metadata.brokers.get(nodeId);
    if (broker !== undefined && this.#sharedCallCount === 0) this.#connections.adopt(broker, lane);
  }

  /**
   * Opens a connection that a lane will need soon. Its first request reports any failure.
   */
  preconnect(nodeId: number, lane: string): void {
    const broker = this.#usableBroker(nodeId);
    if (broker !== undefined)
      Promise.resolve(this.#connections.getOrOpen(broker, lane)).catch(() => {});
  }

  /** Closes the connections of one lane. Their in-flight requests fail. */
  closeLane(lane: string): void {
    this.#connections.closeLane(lane);
  }

  /**
   * Fetches metadata now and returns that response. Null requests all topics. A list requests those
   * topics, which the broker may auto-create.
   */
  async refresh(
    topics: readonly string[] | null,
    options: { readonly allowAutoTopicCreation?: boolean } = {},
  ): Promise<ClusterView> {
    this.#watch?.onUse();
    const view = await this.#requestMetadata(topics, options);
    this.metadata.merge(view);
    return view;
  }

  /** Waits until all partitions have leaders, or eventually throws UNKNOWN_TOPIC_OR_PARTITION. */
  async topic(
    name: string,
    options: { readonly allowAutoTopicCreation?: boolean } = {},
  ): Promise<TopicView> {
    const attempt = async (): Promise<TopicView> => {
      const topic = (await this.refresh([name], options)).topics.get(name);
      if (topic !== undefined && topic.error === "NONE" && !needsMetadataRetry(topic)) return topic;

      const error = topic?.error ?? "NONE";
      throw new ProtocolError(
        error === "NONE" ? "LEADER_NOT_AVAILABLE" : error,
        error === "NONE"
          ? `topic ${name}: not ready, a partition has no leader.`
          : `topic ${name}: not ready, the broker returned ${error}.`,
        { topic: name },
      );
    };

    const awaitsCreation = options.allowAutoTopicCreation === true;
    const mayRetry = ({ code }: { code: string }, attempts: number): boolean => {
      const isUnknown = code === "UNKNOWN_TOPIC_OR_PARTITION";
      return !isUnknown || awaitsCreation || attempts < UNKNOWN_TOPIC_ATTEMPTS;
    };
    return this.withRetries(`topic ${name}`, attempt, { mayRetry });
  }

  /** Cross-checks the broker list. Retries if a new client cannot load its first metadata. */
  confirmBrokers(lookup: Lookup = {}): Promise<void> {
    return this.withRetries("metadata", () => this.crossCheck.confirmBrokers(lookup), lookup);
  }

  /**
   * Makes the first request wait for a cross-check, for a client that may exit before a periodic
   * one. If no broker responds, that request fails as it would without the check.
   */
  crossCheckOnConnect(): void {
    this.#needsFirstCheck = this.#watch !== undefined;
  }

  /** Closes all connections. In-flight requests fail. */
  close(): void {
    this.updates.close();
    this.crossCheck.close();
    this.#watch?.close();
    this.#connections.close();
  }

  async #requestMetadata(
    topics: readonly string[] | null,
    options: { readonly allowAutoTopicCreation?: boolean },
  ): Promise<ClusterView> {
    if (this.#usesControllers) {
      if (topics === null || topics.length > 0) throw unsupportedByControllers();
      return controllersViewOf(await this.requestAny(describeClusterCall, controllersRequest));
    }
    const hooks = this.testHooks;
    this.#publishTestHooks();
    const wasClosed = hooks.isBrokerClosed;
    const request = {
      topics: topics === null ? null : topics.map((name) => ({ name })),
      allowAutoTopicCreation: options.allowAutoTopicCreation ?? false,
    };

    // The periodic refresh of an idle producer is not a use, but it can become overdue.
    this.#watch?.start();
    const response = await this.#onSharedLane(() => this.#requestAny(metadataCall, request));
    if (wasClosed) hooks.isBrokerClosed = false;
    return clusterViewOf(response);
  }

  async #onSharedLane<T>(send: () => Promise<T>): Promise<T> {
    this.#sharedCallCount += 1;
    try {
      return await send();
    } finally {
      this.#sharedCallCount -= 1;
    }
  }

  #publishTestHooks(): void {
    if (testHooksChannel.hasSubscribers)
      testHooksChannel.publish({ addresses: this.#addresses(), hooks: this.testHooks });
  }

  #connectToAny(addresses: readonly BrokerAddress[]): Promise<RaceResult> {
    return raceConnections(addresses, {
      clock: this.runtime.clock,
      connect: (address) => this.#connections.getOrOpen(address),
      onSlow: (address) => this.health.setSlow(address, { isSlow: true }),
    });
  }

  /** Returns the known brokers, and then the bootstrap servers. */
  #addresses(): BrokerAddress[] {
    const { brokers, controllerId } = this.metadata;
    // Only the active controller can handle most requests, so it comes first.
    const active = this.#usesControllers ? brokers.get(controllerId) : undefined;
    if (active !== undefined) this.health.setSlow(active, { isSlow: false });
    const known = [...(active ? [active] : []), ...brokers.values(), ...this.#bootstrap];
    return this.health.sort([...new Map(known.map((each) => [addressName(each), each])).values()]);
  }

  /** Returns a listed broker, or an unlisted one with a partition or a group that cannot move. */
  #usableBroker(nodeId: number): BrokerAddress | undefined {
    const listed = this.metadata.brokers.get(nodeId);
    if (listed !== undefined) return listed;

    const isInUse =
      this.metadata.soleReplicaTopics(nodeId).length > 0 || this.coordinators.keeps(nodeId);
    return isInUse ? this.health.unlistedBrokers.get(nodeId) : undefined;
  }

  async #connectToUnknown(nodeId: number, lane?: string): Promise<BrokerConnection> {
    const { brokers } = await this.refresh([]);
    const broker = brokers.get(nodeId);
    if (broker !== undefined) return this.#connections.getOrOpen(broker, lane);
    throw new ConnectionError(
      `broker ${nodeId}: not found in the cluster metadata. Known brokers: ` +
        `${[...brokers.keys()].join(", ")}.`,
    );
  }
}

/** A broker's metadata can briefly lag behind the creation of a topic. */
const UNKNOWN_TOPIC_ATTEMPTS = 3;

function hasCredentials({ sasl, tls }: ClusterOptions): boolean {
  return (sasl ?? tls?.cert ?? tls?.pfx) !== undefined;
}
