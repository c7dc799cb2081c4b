import {
  FetchSession,
  openConnection,
  type BrokerAddress,
  type SecurityOptions,
} from "@naru/connection";
import type { BrokerConnection } from "@naru/connection";
import { apis, batchesIn, errorByCode, type ErrorName } from "@naru/protocol";
import {
  fetchCall,
  type FetchResponsePartitionData as PartitionResult,
} from "@naru/protocol/messages/fetch";
import { messageOf, type Logger, type Runtime, type Timer } from "@naru/runtime";
import { listOffsetsCall } from "@naru/protocol/messages/list-offsets";
import type { LeaderOffsets, Partition } from "../partition/partition.ts";
import { FollowedPartitions, type FollowedPartition } from "./followed-partitions.ts";
import { stepAfterFetch, stepAfterOutOfRange } from "./follower-rules.ts";
import type { FollowerTruncation } from "./follower-truncation.ts";
import { EARLIEST, LATEST } from "./log-ends.ts";
import { ResponseBuffer } from "./response-buffer.ts";
import type { ThrottledFetches } from "./throttled-fetches.ts";

// From version 15, a follower sends its broker epoch, so that the leader can detect a restart.
const followerFetchCall = { ...fetchCall, api: { ...apis.Fetch, minVersion: 15 } };
/** How long a throttled partition is excluded from fetches. */
const THROTTLED_MS = 50;
/** A partition's initial backoff after an error. It doubles up to `replica.fetch.backoff.ms`. */
const BACKOFF_MS_MIN = 2;
/** How long a newly added partition waits before an in-flight long poll is interrupted. */
const INTERRUPT_MS = 2;
const LOGGED_FAILURES_MAX = 4;
/** Metadata normally propagates faster than this. A longer mismatch suggests a wrong address. */
const METADATA_MISMATCH_MS_MAX = 30_000;

/** Kafka's `replica.*` settings for followers. */
export interface FetcherConfig {
  readonly replicaFetchMaxBytes: number;
  readonly replicaFetchMinBytes: number;
  readonly replicaFetchResponseMaxBytes: number;
  readonly replicaFetchWaitMaxMs: number;
  readonly replicaFetchBackoffMs: number;
  readonly replicaLagTimeMaxMs: number;
  readonly replicaSocketTimeoutMs: number;
}

export interface FetcherOptions {
  readonly runtime: Runtime;
  /** Returns the TLS and SASL settings for the next connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly throttled: ThrottledFetches;
  readonly nodeId: number;
  readonly leaderId: number;
  readonly config: () => FetcherConfig;
  readonly brokerEpoch: () => number;
  /** Returns the leader's current address. Throws if it has none. */
  readonly address: () => BrokerAddress;
  readonly truncation: FollowerTruncation;
}

/** Replicates partitions from one leader, like Kafka's ReplicaFetcherThread. */
export class ReplicaFetcher {
  readonly #options: FetcherOptions;
  readonly #followed = new FollowedPartitions();
  readonly #session = new FetchSession();
  readonly #buffer = new ResponseBuffer();
  #connection: BrokerConnection | undefined;
  #connectionAbort = new AbortController();
  /** Set while a long-polling Fetch is in flight. */
  #longPoll: { interrupt?: Timer } | undefined;
  #wake: () => void = () => {};
  #isRunning = false;
  #isClosed = false;
  /** The failures that were logged since the last successful Fetch. */
  readonly #failures = new Set<string>();

  constructor(options: FetcherOptions) {
    this.#options = options;
  }

  get partitionCount(): number {
    return this.#followed.size;
  }

  get progress(): Iterable<Readonly<Pick<FollowedPartition, "lag" | "problem">>> {
    return this.#followed.all;
  }

  follow(partition: Partition): void {
    if (this.#followed.get(partition.topicId, partition.index) || this.#isClosed) return;
    this.#followed.add(partition);
    this.#wake();
    // The new leader cannot acknowledge acks=all until this partition is fetched. Unlike Kafka,
    // interrupt the long poll instead of waiting for it.
    if (this.#longPoll !== undefined) {
      this.#longPoll.interrupt ??= this.#options.runtime.clock.schedule(INTERRUPT_MS, () =>
        this.#disconnect(),
      );
    }
    if (this.#isRunning) return;
    this.#isRunning = true;
    void this.#run();
  }

  /** Stops replicating a partition. Resolves when its pending append or truncation has finished. */
  async unfollow(partition: Partition): Promise<void> {
    const followed = this.#followed.get(partition.topicId, partition.index);
    if (followed === undefined) return;
    this.#followed.remove(followed);
    if (this.#followed.size === 0) this.#disconnect();
    // The fetch loop reports any failure.
    await followed.pendingWrite?.catch(() => {});
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#wake();
    await Promise.all([...this.#followed.all].map(({ partition }) => this.unfollow(partition)));
  }

  /** Closes the connection or aborts the attempt to connect. The next Fetch reconnects. */
  #disconnect(): void {
    this.#connectionAbort.abort();
    this.#connectionAbort = new AbortController();
    this.#connection?.close();
    this.#connection = undefined;
    this.#session.renew();
    this.#buffer.release();
  }

  async #run(): Promise<void> {
    const { runtime, config } = this.#options;
    while (!this.#isClosed) {
      const { signal } = this.#connectionAbort;
      try {
        await this.#step(signal);
      } catch (error) {
        const wasIntentional = signal.aborted;
        this.#disconnect();
        if (wasIntentional) continue;
        this.#logFailure(messageOf(error));
        await this.#sleep(config().replicaFetchBackoffMs, runtime.clock);
      }
    }
  }

  /** Logs each distinct cause once, instead of on every retry. */
  #logFailure(cause: string): void {
    if (this.#failures.has(cause) || this.#failures.size >= LOGGED_FAILURES_MAX) return;
    this.#failures.add(cause);
    const { logger, leaderId } = this.#options;
    logger.warn(
      `Replication from broker ${leaderId} failed and will be retried. ${cause} If that ` +
        "broker is running, check its listeners and advertised.listeners.",
    );
  }

  async #step(signal: AbortSignal): Promise<void> {
    const ready = this.#readyPartitions();
    // A fetch offset acknowledges all earlier records, so sync first. A former leader may have
    // unsynced records.
    const unsynced = ready.filter(({ partition }) => !partition.meetsFlushPolicy);
    if (ready.length === 0 && !this.#followed.hasIdle) await this.#untilReady();
    else if (unsynced.length > 0)
      await Promise.all(unsynced.map(({ partition }) => partition.log.sync()));
    else if (this.#connection === undefined) this.#connection = await this.#connect(signal);
    else await this.#fetch(this.#connection, ready);
    signal.throwIfAborted();
  }

  async #connect(signal: AbortSignal): Promise<BrokerConnection> {
    const { runtime, nodeId, address, config } = this.#options;
    const endpoint = address();
    const timeoutMs = config().replicaSocketTimeoutMs;
    const options = {
      connectTimeoutMs: timeoutMs,
      requestTimeoutMs: timeoutMs,
      ...this.#options.security?.(),
    };
    const clientId = `broker-${nodeId}-fetcher`;
    return openConnection(endpoint, { runtime, clientId, ...options }, signal);
  }

  /** Returns the active partitions that are neither backing off nor throttled. */
  #readyPartitions(): FollowedPartition[] {
    const nowMs = this.#options.runtime.clock.monotonicMs();
    for (const followed of this.#followed.active) {
      const isThrottled =
        followed.retryAtMs <= nowMs &&
        this.#options.throttled.excludesFromFetch(followed.partition);
      if (isThrottled) followed.retryAtMs = nowMs + THROTTLED_MS;
    }
    return [...this.#followed.active].filter(({ retryAtMs }) => retryAtMs <= nowMs);
  }

  /** Waits until a partition is added or a partition's backoff expires. */
  async #untilReady(): Promise<void> {
    const { clock } = this.#options.runtime;
    const retryTimesMs = Array.from(this.#followed.active, ({ retryAtMs }) => retryAtMs);
    const sleepMs =
      retryTimesMs.length === 0 ? Infinity : Math.min(...retryTimesMs) - clock.monotonicMs();
    await this.#sleep(sleepMs, clock);
  }

  async #sleep(delayMs: number, clock: Runtime["clock"]): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = Number.isFinite(delayMs) ? clock.schedule(delayMs, resolve) : undefined;
      this.#wake = () => {
        timer?.cancel();
        resolve();
      };
    });
    this.#wake = () => {};
  }

  async #fetch(connection: BrokerConnection, ready: readonly FollowedPartition[]): Promise<void> {
    const config = this.#options.config();
    const maxWaitMs = this.#waitMs(ready);
    if (maxWaitMs > 0) this.#longPoll = {};
    const requested = ready.map(({ partition }) => partition);
    const maxBytesOf = this.#options.throttled.divideAllowance(
      requested,
      config.replicaFetchMaxBytes,
    );
    const draft = {
      replicaState: { replicaId: this.#options.nodeId, replicaEpoch: this.#options.brokerEpoch() },
      maxWaitMs,
      minBytes: config.replicaFetchMinBytes,
      maxBytes: config.replicaFetchResponseMaxBytes,
      ...this.#session.update(this.#followed.takeChanges(ready, maxBytesOf)),
    };

    const request = connection.request(followerFetchCall, draft, {
      timeoutMs: this.#timeoutMs(),
      allocate: this.#buffer.allocate,
    });
    const response = await request.finally(() => {
      this.#longPoll?.interrupt?.cancel();
      this.#longPoll = undefined;
    });

    const error = errorByCode(response.errorCode);
    // A full request that fails needs a backoff, because its retry would be the same request.
    if (error.includes("FETCH_SESSION") && draft.sessionEpoch !== 0) return this.#session.reset();
    if (error !== "NONE") throw new Error(`The Fetch request failed with ${error}.`);
    this.#failures.clear();
    this.#session.answered(response);
    if (response.responses.length === 0) this.#buffer.release();

    const pendingWrites: Promise<void>[] = [];
    for (const { topicId, partitions } of response.responses) {
      for (const result of partitions) {
        const followed = this.#followed.get(topicId, result.partitionIndex);
        // Ignore the response for a partition that was re-added since the request, in a new leader
        // epoch.
        if (followed?.isNew === false)
          pendingWrites.push(this.#handlePartition(followed, result, connection));
        else this.#renewSession();
      }
    }
    // Wait for all partitions even if one fails, so that the next fetch cannot repeat a truncation.
    const outcomes = await Promise.allSettled(pendingWrites);
    const failed = outcomes.find((each) => each.status === "rejected");
    if (failed !== undefined) throw failed.reason;
  }

  /**
   * Returns the request timeout. An in-sync follower replaces an unresponsive connection before the
   * leader removes it from the ISR. A retry gets the full timeout, in case the link is only slow.
   */
  #timeoutMs(): number {
    const config = this.#options.config();
    // The in-sync replicas of a request are idle until its response arrives.
    const isUrgent = this.#failures.size === 0 && this.#followed.hasIdle;
    const urgentMs = config.replicaFetchWaitMaxMs + config.replicaLagTimeMaxMs / 2;
    return Math.min(config.replicaSocketTimeoutMs, isUrgent ? urgentMs : Infinity);
  }

  /**
   * Restarts the fetch session after a response's high watermark was ignored. A session sends each
   * value only once, so on an idle partition this replica would never receive it, and could not
   * serve consumers as a leader without followers.
   */
  #renewSession(): void {
    this.#session.renew();
  }

  /** Returns `maxWaitMs`: 0 if a partition is new, and never beyond a partition's next retry. */
  #waitMs(ready: readonly FollowedPartition[]): number {
    if (ready.some(({ isNew }) => isNew)) return 0;
    const { runtime, config } = this.#options;
    const nowMs = runtime.clock.monotonicMs();
    let waitMs = config().replicaFetchWaitMaxMs;
    for (const { retryAtMs } of this.#followed.active) {
      if (retryAtMs > nowMs) waitMs = Math.min(waitMs, Math.ceil(retryAtMs - nowMs));
    }
    return waitMs;
  }

  async #handlePartition(
    followed: FollowedPartition,
    result: PartitionResult,
    connection: BrokerConnection,
  ): Promise<void> {
    this.#followed.activate(followed);

    const error = errorByCode(result.errorCode);
    const diverging = result.divergingEpoch.epoch < 0 ? undefined : result.divergingEpoch;
    const step = stepAfterFetch(followed.partition.log, { error, diverging });

    if (step.kind === "append") await this.#handleRecords(followed, result);
    else if (step.kind === "truncate") await this.#truncate(followed, step.offset);
    else if (step.kind === "find-start") await this.#handleOutOfRange(followed, connection);
    else if (step.kind === "wait")
      this.#backOff(followed, this.#checkMetadataMismatch(followed, error));
    else this.#backOff(followed, rejectionText(this.#options.leaderId, error));
  }

  async #handleRecords(followed: FollowedPartition, result: PartitionResult): Promise<void> {
    const { partition } = followed;
    const { highWatermark, logStartOffset } = result;
    const received = result.records ?? EMPTY_RECORDS;
    const records = upToEpoch(received, partition.leaderEpoch);

    const appending = this.#append(partition, records, { highWatermark, logStartOffset });
    const problem = await (followed.pendingWrite = appending);
    followed.lag = Math.max(0, highWatermark - partition.log.logEndOffset);
    this.#options.throttled.recordFetch(partition, { bytes: records.length, highWatermark });

    if (problem !== undefined) this.#backOff(followed, problem);
    else if (records.length < received.length)
      this.#backOff(
        followed,
        this.#checkMetadataMismatch(followed, "records of a newer leader epoch"),
      );
    else {
      followed.backoffMs = 0;
      followed.problem = undefined;
      followed.waitingSinceMs = undefined;
    }
  }

  async #truncate(followed: FollowedPartition, offset: number): Promise<void> {
    const { partition } = followed;
    const { log } = partition;
    const { logEndOffset, latestEpoch } = log;

    this.#renewSession();
    const problem = await (followed.pendingWrite = this.#options.truncation.truncate(
      partition,
      offset,
    ));

    if (problem !== undefined) this.#backOff(followed, problem);
    else if (log.logEndOffset === logEndOffset && log.latestEpoch === latestEpoch)
      this.#backOff(followed, this.#checkMetadataMismatch(followed, "a diverging epoch"));
  }

  #checkMetadataMismatch(followed: FollowedPartition, response: string): string | undefined {
    const { runtime, leaderId, address } = this.#options;
    const nowMs = runtime.clock.monotonicMs();
    followed.waitingSinceMs ??= nowMs;
    if (nowMs - followed.waitingSinceMs < METADATA_MISMATCH_MS_MAX) return undefined;
    const { host, port } = address();
    return (
      `the leader, broker ${leaderId}, keeps returning ${response} at ${host}:${port}. Check ` +
      "that its advertised.listeners do not point to another broker, and that both brokers " +
      "can reach the controller"
    );
  }

  /** Resolves to the reason why the records were not appended, or to undefined. */
  async #append(
    partition: Partition,
    records: Uint8Array,
    leader: LeaderOffsets,
  ): Promise<string | undefined> {
    const { logStartOffset, logEndOffset } = partition.log;
    if (logStartOffset === logEndOffset) {
      // After DeleteRecords, the leader's log may start inside a batch, which is replicated whole.
      const [first] = batchesIn(records);
      if (first !== undefined && first.baseOffset < logEndOffset) {
        const problem = await this.#options.truncation.restart(partition, first.baseOffset);
        if (problem !== undefined) return problem;
      }
    }
    const error = await partition.appendAsFollower(records, leader);
    return error === "NONE" ? undefined : appendFailureText(partition, error);
  }

  async #handleOutOfRange(
    followed: FollowedPartition,
    connection: BrokerConnection,
  ): Promise<void> {
    const { partition } = followed;
    const offsets = [];
    for (const timestamp of [LATEST, EARLIEST]) {
      const offset = await this.#listOffset(partition, timestamp, connection);
      if (offset === undefined) {
        this.#backOff(followed, undefined);
        return;
      }
      offsets.push(offset);
    }
    const [endOffset, startOffset] = offsets as [number, number];
    const next = stepAfterOutOfRange(partition.log, { startOffset, endOffset });
    if (followed.isRemoved) return;
    const truncation = this.#options.truncation[next.kind](partition, next.offset);
    this.#backOff(followed, await (followed.pendingWrite = truncation));
  }

  async #listOffset(
    { topic, index, leaderEpoch }: Partition,
    timestamp: number,
    connection: BrokerConnection,
  ): Promise<number | undefined> {
    const partitions = [{ partitionIndex: index, currentLeaderEpoch: leaderEpoch, timestamp }];
    const { topics } = await connection.request(listOffsetsCall, {
      replicaId: this.#options.nodeId,
      topics: [{ name: topic, partitions }],
    });
    const result = topics[0]?.partitions[0];
    return result === undefined || result.errorCode !== 0 ? undefined : result.offset;
  }

  /** Delays the next fetch of one partition, and logs a new problem. Other partitions continue. */
  #backOff(followed: FollowedPartition, problem: string | undefined): void {
    const { runtime, logger, config } = this.#options;
    const { topic, index } = followed.partition;
    if (problem !== undefined && problem !== followed.problem) {
      logger.error(`${topic}-${index}: ${problem}. Retrying.`);
      followed.problem = problem;
    }

    const backoffMsMax = config().replicaFetchBackoffMs;
    const doubledMs =
      problem === undefined ? Math.max(2 * followed.backoffMs, BACKOFF_MS_MIN) : Infinity;
    followed.backoffMs = Math.min(doubledMs, backoffMsMax);
    followed.retryAtMs = runtime.clock.monotonicMs() + followed.backoffMs;

    // Lasting failures retry at multiples of the backoff, so that they share one request.
    // Otherwise, the request rate would grow with the number of failing partitions.
    if (followed.backoffMs === backoffMsMax && backoffMsMax > 0)
      followed.retryAtMs -= followed.retryAtMs % backoffMsMax;
  }
}

const EMPTY_RECORDS = new Uint8Array();

function appendFailureText({ leaderId, log }: Partition, error: ErrorName): string {
  const failure = `records from broker ${leaderId} could not be appended at offset ${log.logEndOffset} (${error})`;
  return error === "KAFKA_STORAGE_ERROR"
    ? `${failure}. Check this broker's disk for free space`
    : `${failure}. The leader's log may be corrupt there: see docs/operating/damaged-data.md`;
}

function rejectionText(leaderId: number, error: ErrorName): string {
  const hint =
    error === "TOPIC_AUTHORIZATION_FAILED" ? ": brokers need CLUSTER_ACTION on the cluster" : "";
  return `broker ${leaderId} rejects this follower with ${error}${hint}`;
}

/**
 * Drops the batches from the first one with a newer leader epoch. They come from a leader that this
 * follower has not seen yet, whose log may diverge from the requested one (KAFKA-18723).
 */
function upToEpoch(records: Uint8Array, leaderEpoch: number): Uint8Array {
  for (const batch of batchesIn(records)) {
    if (batch.partitionLeaderEpoch > leaderEpoch) return records.subarray(0, batch.position);
  }
  return records;
}
