import { Cluster, isRetriable, type OffsetToCommit } from "@naru/client/parts";
import { waitAtMost, type Clock, type Runtime } from "@naru/runtime";
import type { KafkaConfig, Logger, ProducerConfig } from "../../types/index.js";
import { KafkaJSConnectionError, KafkaJSNonRetriableError } from "../errors/error-classes.ts";
import { translate } from "../errors/translate.ts";
import { Events, type ClientKind } from "../events.ts";
import { RetryPolicy } from "../retry-policy.ts";
import { clusterOptions, numberOf } from "./cluster-options.ts";

/** The state that the clients of one `Kafka` share. */
export interface KafkaContext {
  readonly config: KafkaConfig;
  readonly runtime: Runtime;
  readonly logger: Logger;
  /** Callbacks of running consumers, notified of the offsets sent in a transaction. */
  readonly offsetListeners: Set<(groupId: string, offsets: readonly OffsetToCommit[]) => void>;
}

type LinkOptions = Pick<
  ProducerConfig,
  "retry" | "metadataMaxAge" | "maxInFlightRequests" | "allowAutoTopicCreation"
>;

const namespaces = { admin: "Admin", consumer: "Consumer", producer: "Producer" } as const;
/** KafkaJS refreshes metadata on demand. Here a timer does, so it needs a minimum interval. */
const METADATA_AGE_MS_MIN = 20;

/** The connections, events and retry policy of one client. Can be closed and reopened. */
export class ClusterLink {
  readonly context: KafkaContext;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly events: Events;
  readonly retry: RetryPolicy;
  readonly allowAutoTopicCreation: boolean;
  readonly metadataMaxAgeMs: number;
  /** Topics whose metadata is kept fresh. */
  readonly followedTopics = new Set<string>();
  /** Undefined while disconnected. */
  cluster: Cluster | undefined;
  readonly #maxInFlightRequests: number | undefined;
  #opening: Promise<Cluster> | undefined;
  #closing = new AbortController();

  constructor(context: KafkaContext, kind: ClientKind, options: LinkOptions) {
    this.context = context;
    this.clock = context.runtime.clock;
    this.logger = context.logger.namespace(namespaces[kind]);
    this.events = new Events(kind, this.clock, this.logger);
    this.retry = new RetryPolicy(context.runtime, context.config.retry, options.retry);
    this.allowAutoTopicCreation = options.allowAutoTopicCreation ?? true;
    this.metadataMaxAgeMs = Math.max(
      METADATA_AGE_MS_MIN,
      numberOf(options.metadataMaxAge, 300_000),
    );
    this.#maxInFlightRequests = numberOf(options.maxInFlightRequests, 0) || undefined;
  }

  /** Connects if necessary. Concurrent callers share one connection attempt. */
  open(): Promise<Cluster> {
    const { signal } = this.#closing;
    this.#opening ??= this.#open(signal).catch((error: unknown) => {
      if (!signal.aborted) this.#opening = undefined;
      throw translate(error);
    });
    return this.#opening;
  }

  /** Waits until a step of a disconnect has settled, for at most `timeoutMs`. */
  async drain(timeoutMs: number, step: Promise<unknown>): Promise<void> {
    const clock = this.cluster?.testHooks.closeClock ?? this.clock;
    const keepAlive = this.clock.keepAlive();
    await waitAtMost(clock, timeoutMs, step).catch(() => {});
    keepAlive.cancel();
  }

  /** Closes the connections. Calls in progress reject. */
  close(): void {
    this.#closing.abort(
      new KafkaJSNonRetriableError("The client was disconnected during this call"),
    );
    this.#closing = new AbortController();
    this.#opening = undefined;
    this.cluster = undefined;
  }

  /**
   * Runs `attempt`, connecting first if necessary. Retries after connection errors, and after
   * errors whose `type` or name is in `retriableTypes`.
   */
  async call<Result>(
    attempt: (cluster: Cluster, retryCount: number) => Promise<Result>,
    retriableTypes: readonly string[] = [],
  ): Promise<Result> {
    const { signal } = this.#closing;
    const cluster = await this.open();
    const shouldRetry = (error: Error & { type?: string }): boolean =>
      error instanceof KafkaJSConnectionError || retriableTypes.includes(error.type ?? error.name);
    return this.retry.run((retryCount) => attempt(cluster, retryCount), { shouldRetry, signal });
  }

  async #open(signal: AbortSignal): Promise<Cluster> {
    const options = await clusterOptions(this.context, this.events);
    signal.throwIfAborted();

    const cluster = new Cluster({
      ...options,
      metadataMaxAgeMs: this.metadataMaxAgeMs,
      maxInFlightRequests: this.#maxInFlightRequests,
    });
    const close = (): void => cluster.close();
    signal.addEventListener("abort", close);
    try {
      // As in KafkaJS, connecting uses only the `retry` option of the `Kafka`.
      const retry = new RetryPolicy(this.context.runtime, this.context.config.retry);
      await retry.run((retryCount) => this.#bootstrap(cluster, retryCount), {
        shouldRetry: isRetriable,
        signal,
      });
      signal.throwIfAborted();
    } catch (error) {
      signal.removeEventListener("abort", close);
      close();
      throw error;
    }

    cluster.updates.follow(this);
    this.cluster = cluster;
    return cluster;
  }

  async #bootstrap(cluster: Cluster, retryCount: number): Promise<void> {
    try {
      await cluster.refresh([]);
    } catch (thrown) {
      const error: Error & { broker?: string } = translate(thrown);
      this.context.logger
        .namespace("Connection")
        .error(error.message, { broker: error.broker, retryCount });
      throw error;
    }
  }
}
