import {
  apiCall,
  FetchSession,
  openConnection,
  type BrokerAddress,
  type SecurityOptions,
} from "@naru/connection";
import type { BrokerConnection, FetchedFrom } from "@naru/connection";
import { apis, batchesIn, errorByCode, type ErrorName } from "@naru/protocol";
import {
  decodeFetchResponse,
  encodeFetchRequest,
  type FetchResponsePartitionData as PartitionAnswer,
} from "@naru/protocol/messages/fetch";
import { messageOf, type Logger, type Runtime, type Timer } from "@naru/runtime";
import type { LeaderOffsets, Partition } from "../partition/partition.ts";
import { afterFetch, afterOutOfRange } from "./follower-rules.ts";
import type { FollowerTruncation } from "./follower-truncation.ts";
import { EARLIEST, LATEST, listOffsetsCall } from "./log-ends.ts";
import { ResponseBuffer } from "./response-buffer.ts";
import type { ThrottledFetches } from "./throttled-fetches.ts";

// From version 15 on a follower names its broker epoch, by which a leader tells its lives apart.
const fetchCall = apiCall(
  { ...apis.Fetch, minVersion: 15 },
  encodeFetchRequest,
  decodeFetchResponse,
);
/** How long a replica that its throttle holds back is left out of fetches. */
const THROTTLED_MS = 50;
/** The first rest of a partition after an error. It doubles, up to `replica.fetch.backoff.ms`. */
const BACKOFF_MS_MIN = 2;
/** How long a new partition waits for a Fetch that is under way without it. */
const INTERRUPT_MS = 2;
const LOGGED_FAILURES_MAX = 4;
/** New metadata reaches every broker sooner. After this, the address may be wrong. */
const DISAGREEMENT_MS_MAX = 30_000;

/** Kafka's keys for followers. */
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
  /** TLS and login of the next connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly throttled: ThrottledFetches;
  readonly nodeId: number;
  readonly leaderId: number;
  readonly config: () => FetcherConfig;
  readonly brokerEpoch: () => number;
  /** Where the leader is reached now; throws when there is no such address. */
  readonly address: () => BrokerAddress;
  readonly truncation: FollowerTruncation;
}

interface Followed {
  readonly partition: Partition;
  retryAtMs: number;
  backoffMs: number;
  /** Records behind the leader's high watermark, as of the last fetch. */
  lag: number;
  /** What the log was last told of it, since its last append. */
  problem?: string | undefined;
  /** Since when the leader has answered as if it had other metadata. */
  waitingSinceMs?: number | undefined;
  /** No Fetch has asked for it in this leader epoch. */
  isNew: boolean;
  /** An append or a truncation that is under way. */
  working: Promise<unknown> | undefined;
  isGone: boolean;
}

/** Copies the partitions that one other broker leads: Kafka's ReplicaFetcherThread. */
export class ReplicaFetcher {
  readonly #options: FetcherOptions;
  readonly #followed = new Map<string, Followed>();
  readonly #session = new FetchSession();
  readonly #buffer = new ResponseBuffer();
  #connection: BrokerConnection | undefined;
  #line = new AbortController();
  /** A Fetch that the leader may hold back until it has records. */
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

  get progress(): Iterable<Readonly<Pick<Followed, "lag" | "problem">>> {
    return this.#followed.values();
  }

  follow(partition: Partition): void {
    const key = keyOf(partition.topicId, partition.index);
    if (this.#followed.has(key) || this.#isClosed) return;
    const followed = {
      partition,
      retryAtMs: 0,
      backoffMs: 0,
      lag: 0,
      isNew: true,
      working: undefined,
      isGone: false,
    };
    this.#followed.set(key, followed);
    this.#wake();
    // Until this partition is fetched its new leader acknowledges nothing. Kafka waits here.
    if (this.#longPoll !== undefined) {
      this.#longPoll.interrupt ??= this.#options.runtime.clock.schedule(INTERRUPT_MS, () =>
        this.#hangUp(),
      );
    }
    if (this.#isRunning) return;
    this.#isRunning = true;
    void this.#run();
  }

  /** Resolves when nothing of the partition is being appended or cut off any more. */
  async unfollow(partition: Partition): Promise<void> {
    const key = keyOf(partition.topicId, partition.index);
    const followed = this.#followed.get(key);
    if (followed === undefined) return;
    followed.isGone = true;
    this.#followed.delete(key);
    if (this.#followed.size === 0) this.#hangUp();
    // A failure is reported where the work began.
    await followed.working?.catch(() => {});
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#wake();
    await Promise.all(
      [...this.#followed.values()].map(({ partition }) => this.unfollow(partition)),
    );
  }

  /** Ends the connection, or the attempt at one. The next Fetch opens another. */
  #hangUp(): void {
    this.#line.abort();
    this.#line = new AbortController();
    this.#connection?.close();
    this.#connection = undefined;
    this.#session.renew();
    this.#buffer.release();
  }

  async #run(): Promise<void> {
    const { runtime, config } = this.#options;
    while (!this.#isClosed) {
      const { signal } = this.#line;
      try {
        await this.#step(signal);
      } catch (error) {
        const wasMeant = signal.aborted;
        this.#hangUp();
        if (wasMeant) continue;
        this.#logFailure(messageOf(error));
        await this.#rest(config().replicaFetchBackoffMs, runtime.clock);
      }
    }
  }

  /** One line for each cause, not one for each attempt. */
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
    const ready = this.#ready();
    // A Fetch says that everything before its offset counts. A former leader may have more.
    const uncounted = ready.filter(({ partition }) => !partition.isAllCounted);
    if (ready.length === 0) await this.#untilReady();
    else if (uncounted.length > 0)
      await Promise.all(uncounted.map(({ partition }) => partition.log.sync()));
    else if (this.#connection === undefined) this.#connection = await this.#connect(signal);
    else await this.#fetch(this.#connection, ready);
    signal.throwIfAborted();
  }

  async #connect(signal: AbortSignal): Promise<BrokerConnection> {
    const { runtime, nodeId, address, config } = this.#options;
    const place = address();
    const timeoutMs = config().replicaSocketTimeoutMs;
    const options = {
      connectTimeoutMs: timeoutMs,
      requestTimeoutMs: timeoutMs,
      ...this.#options.security?.(),
    };
    const clientId = `broker-${nodeId}-fetcher`;
    return openConnection(place, { runtime, clientId, ...options }, signal);
  }

  #ready(): Followed[] {
    const nowMs = this.#options.runtime.clock.monotonicMs();
    for (const followed of this.#followed.values()) {
      const isHeld =
        followed.retryAtMs <= nowMs && this.#options.throttled.holdsBack(followed.partition);
      if (isHeld) followed.retryAtMs = nowMs + THROTTLED_MS;
    }
    return [...this.#followed.values()].filter(({ retryAtMs }) => retryAtMs <= nowMs);
  }

  /** Waits for a partition to follow, or until one that had an error is due again. */
  async #untilReady(): Promise<void> {
    const { clock } = this.#options.runtime;
    const due = Array.from(this.#followed.values(), ({ retryAtMs }) => retryAtMs);
    const restMs = due.length === 0 ? Infinity : Math.min(...due) - clock.monotonicMs();
    await this.#rest(restMs, clock);
  }

  async #rest(delayMs: number, clock: Runtime["clock"]): Promise<void> {
    await new Promise<void>((resolve) => {
      const timer = Number.isFinite(delayMs) ? clock.schedule(delayMs, resolve) : undefined;
      this.#wake = () => {
        timer?.cancel();
        resolve();
      };
    });
    this.#wake = () => {};
  }

  async #fetch(connection: BrokerConnection, ready: readonly Followed[]): Promise<void> {
    const config = this.#options.config();
    const maxWaitMs = this.#waitMs(ready);
    for (const followed of ready) followed.isNew = false;
    if (maxWaitMs > 0) this.#longPoll = {};
    const asked = ready.map(({ partition }) => partition);
    const maxBytesOf = this.#options.throttled.shares(asked, config.replicaFetchMaxBytes);
    const draft = {
      replicaState: { replicaId: this.#options.nodeId, replicaEpoch: this.#options.brokerEpoch() },
      maxWaitMs,
      minBytes: config.replicaFetchMinBytes,
      maxBytes: config.replicaFetchResponseMaxBytes,
      ...this.#session.next(asked.map((each) => askFor(each, maxBytesOf(each)))),
    };
    const request = connection.request(fetchCall, draft, {
      timeoutMs: this.#timeoutMs(asked),
      allocate: this.#buffer.allocate,
    });
    const response = await request.finally(() => {
      this.#longPoll?.interrupt?.cancel();
      this.#longPoll = undefined;
    });
    const error = errorByCode(response.errorCode);
    if (error.includes("FETCH_SESSION")) return this.#session.reset();
    if (error !== "NONE") throw new Error(`The Fetch request failed with ${error}.`);
    this.#failures.clear();
    this.#session.answered(response);
    if (response.responses.length === 0) this.#buffer.release();
    const working: Promise<void>[] = [];
    for (const { topicId, partitions } of response.responses) {
      for (const answer of partitions) {
        const followed = this.#followed.get(keyOf(topicId, answer.partitionIndex));
        // One that is new since the request is in another leader epoch than this answer.
        if (followed?.isNew === false) working.push(this.#take(followed, answer, connection));
        else this.#askAgain();
      }
    }
    // All of them end before the next fetch, also when one has failed: a log is cut off once.
    const ends = await Promise.allSettled(working);
    const failed = ends.find((each) => each.status === "rejected");
    if (failed !== undefined) throw failed.reason;
  }

  /**
   * An in-sync follower replaces a silent connection before the leader removes it from the ISR. A
   * retry gets the whole timeout, in case the link is only slow.
   */
  #timeoutMs(partitions: readonly Partition[]): number {
    const config = this.#options.config();
    const isUrgent = this.#failures.size === 0 && partitions.some((each) => each.isFollowerInSync);
    const urgentMs = config.replicaFetchWaitMaxMs + config.replicaLagTimeMaxMs / 2;
    return Math.min(config.replicaSocketTimeoutMs, isUrgent ? urgentMs : Infinity);
  }

  /**
   * A response's high watermark was not taken over, and a session tells it only once. On a quiet
   * partition this replica would never learn it, and could not serve as a leader without followers.
   */
  #askAgain(): void {
    this.#session.renew();
  }

  /** No wait with a new partition, so that this Fetch is not interrupted; none beyond a retry. */
  #waitMs(ready: readonly Followed[]): number {
    if (ready.some(({ isNew }) => isNew)) return 0;
    const { runtime, config } = this.#options;
    const nowMs = runtime.clock.monotonicMs();
    let waitMs = config().replicaFetchWaitMaxMs;
    if (ready.length === this.#followed.size) return waitMs;
    for (const { retryAtMs } of this.#followed.values()) {
      if (retryAtMs > nowMs) waitMs = Math.min(waitMs, Math.ceil(retryAtMs - nowMs));
    }
    return waitMs;
  }

  async #take(
    followed: Followed,
    answer: PartitionAnswer,
    connection: BrokerConnection,
  ): Promise<void> {
    const { partition } = followed;
    const { log } = partition;
    const { divergingEpoch, highWatermark, logStartOffset } = answer;
    const error = errorByCode(answer.errorCode);
    const diverging = divergingEpoch.epoch < 0 ? undefined : divergingEpoch;
    const step = afterFetch(log, { error, diverging });
    if (step.kind === "append") {
      const records = ofEpoch(answer.records ?? NOTHING, partition.leaderEpoch);
      const appending = this.#append(partition, records, { highWatermark, logStartOffset });
      const problem = await (followed.working = appending);
      followed.lag = Math.max(0, highWatermark - log.logEndOffset);
      this.#options.throttled.fetched(partition, { bytes: records.length, highWatermark });
      if (problem === undefined) {
        followed.backoffMs = 0;
        followed.problem = undefined;
        followed.waitingSinceMs = undefined;
      } else this.#backOff(followed, problem);
    } else if (step.kind === "truncate") {
      this.#askAgain();
      const truncating = this.#options.truncation.truncate(partition, step.offset);
      const problem = await (followed.working = truncating);
      if (problem !== undefined) this.#backOff(followed, problem);
    } else if (step.kind === "find-start") await this.#findStart(followed, connection);
    else if (step.kind === "wait") this.#backOff(followed, this.#disagreement(followed, error));
    else this.#backOff(followed, refusalText(this.#options.leaderId, error));
  }

  #disagreement(followed: Followed, error: ErrorName): string | undefined {
    const { runtime, leaderId, address } = this.#options;
    const nowMs = runtime.clock.monotonicMs();
    followed.waitingSinceMs ??= nowMs;
    if (nowMs - followed.waitingSinceMs < DISAGREEMENT_MS_MAX) return undefined;
    const { host, port } = address();
    return (
      `the leader, broker ${leaderId}, keeps returning ${error} at ${host}:${port}. Check ` +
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
      // After DeleteRecords the leader's log may begin inside a batch, which is copied whole.
      const [first] = batchesIn(records);
      if (first !== undefined && first.baseOffset < logEndOffset) {
        const problem = await this.#options.truncation.restart(partition, first.baseOffset);
        if (problem !== undefined) return problem;
      }
    }
    const error = await partition.appendAsFollower(records, leader);
    return error === "NONE" ? undefined : appendFailureText(partition, error);
  }

  async #findStart(followed: Followed, connection: BrokerConnection): Promise<void> {
    const { partition } = followed;
    const ends = [];
    for (const timestamp of [LATEST, EARLIEST]) {
      const offset = await this.#askOffset(partition, timestamp, connection);
      if (offset === undefined) {
        this.#backOff(followed, undefined);
        return;
      }
      ends.push(offset);
    }
    const [endOffset, startOffset] = ends as [number, number];
    const next = afterOutOfRange(partition.log, { startOffset, endOffset });
    if (followed.isGone) return;
    const working = this.#options.truncation[next.kind](partition, next.offset);
    this.#backOff(followed, await (followed.working = working));
  }

  async #askOffset(
    { topic, index, leaderEpoch }: Partition,
    timestamp: number,
    connection: BrokerConnection,
  ): Promise<number | undefined> {
    const partitions = [{ partitionIndex: index, currentLeaderEpoch: leaderEpoch, timestamp }];
    const { topics } = await connection.request(listOffsetsCall, {
      replicaId: this.#options.nodeId,
      topics: [{ name: topic, partitions }],
    });
    const answer = topics[0]?.partitions[0];
    return answer === undefined || answer.errorCode !== 0 ? undefined : answer.offset;
  }

  /** New metadata comes soon; until then the others go on. */
  #backOff(followed: Followed, problem: string | undefined): void {
    const { runtime, logger, config } = this.#options;
    const { topic, index } = followed.partition;
    if (problem !== undefined && problem !== followed.problem) {
      logger.error(`${topic}-${index}: ${problem}. Retrying.`);
      followed.problem = problem;
    }
    const doubledMs =
      problem === undefined ? Math.max(2 * followed.backoffMs, BACKOFF_MS_MIN) : Infinity;
    followed.backoffMs = Math.min(doubledMs, config().replicaFetchBackoffMs);
    followed.retryAtMs = runtime.clock.monotonicMs() + followed.backoffMs;
  }
}

const NOTHING = new Uint8Array();

function appendFailureText({ leaderId, log }: Partition, error: ErrorName): string {
  const failure = `records from broker ${leaderId} could not be appended at offset ${log.logEndOffset} (${error})`;
  return error === "KAFKA_STORAGE_ERROR"
    ? `${failure}. Check this broker's disk for free space`
    : `${failure}. The leader's log may be corrupt there: see docs/operating/damaged-data.md`;
}

function refusalText(leaderId: number, error: ErrorName): string {
  const hint =
    error === "TOPIC_AUTHORIZATION_FAILED" ? ": brokers need CLUSTER_ACTION on the cluster" : "";
  return `broker ${leaderId} rejects this follower with ${error}${hint}`;
}

function keyOf(topicId: string, index: number): string {
  return `${topicId} ${index}`;
}

function askFor(partition: Partition, partitionMaxBytes: number): FetchedFrom {
  const { topic, topicId, index, log, leaderEpoch } = partition;
  return {
    topic,
    topicId,
    draft: {
      partition: index,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: log.logEndOffset,
      lastFetchedEpoch: log.latestEpoch,
      logStartOffset: log.logStartOffset,
      partitionMaxBytes,
    },
  };
}

/**
 * The batches up to the first of a newer leader epoch: that one is of a leader whom this follower
 * does not know yet, and its log may part from the one that was asked (KAFKA-18723).
 */
function ofEpoch(records: Uint8Array, leaderEpoch: number): Uint8Array {
  for (const batch of batchesIn(records)) {
    if (batch.partitionLeaderEpoch > leaderEpoch) return records.subarray(0, batch.position);
  }
  return records;
}
