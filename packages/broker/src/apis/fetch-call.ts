import { codeOf, type ErrorName } from "@naru/protocol";
import type { Timer } from "@naru/runtime";
import type {
  FetchRequest,
  FetchResponseDraft,
  FetchResponseFetchableTopicResponseDraft as TopicResponse,
  FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import type { Partition, PartitionWaiter } from "../partition/partition.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import type { EventualResponse, RequestContext } from "./api.ts";
import type { DelayedFetch } from "./fetch-activity.ts";
import type { FetchPlan } from "./fetch-plan.ts";
import {
  FetchRead,
  followerOf,
  readableBytesOf,
  type FetchBroker,
  type FetchingFollower,
} from "./fetch-read.ts";
import type { FetchSessionCache } from "./fetch-session-cache.ts";
import type { FetchedPartition, ReadPartition } from "./fetched-partition.ts";
import { endpointsOf } from "./node-endpoints.ts";

/**
 * Maximum memory that a session may use for unknown or unauthorized partitions. Without a limit,
 * any client could grow its session indefinitely by requesting made-up topics with long names.
 */
const UNKNOWN_BYTES_MAX = 65_536;
const SESSION_ENTRY_BYTES = 200;
const unknownPartitionCodes: readonly number[] = [
  codeOf("UNKNOWN_TOPIC_OR_PARTITION"),
  codeOf("UNKNOWN_TOPIC_ID"),
  codeOf("TOPIC_AUTHORIZATION_FAILED"),
];

/** Why a delayed Fetch reads again. */
type WakeReason = "partition-changed" | "timeout";

/** Returns a response with a top-level error, after which the client starts a new fetch session. */
export function fetchErrorResponse(error: ErrorName, sessionId = 0): FetchResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error), sessionId, responses: [] };
}

/**
 * Handles one Fetch request, like Kafka's DelayedFetch. If fewer than `minBytes` are available, it
 * waits until enough data is appended or `maxWaitMs` expires, and then reads again.
 */
export class FetchCall implements PartitionWaiter, DelayedFetch {
  readonly #broker: FetchBroker;
  readonly #request: FetchRequest;
  readonly #context: RequestContext;
  readonly #plan: FetchPlan;
  readonly #sessions: FetchSessionCache;
  readonly #follower: FetchingFollower | undefined;
  readonly #minBytes: number;
  /** The partitions that this request waits on, with the last seen readable byte count of each. */
  readonly #watched = new Map<Partition, number>();
  #accumulatedBytes = 0;
  #timer: Timer | undefined;
  #isReading = false;
  #isDone = false;
  #deferred: DeferredResponse<FetchResponseDraft> | undefined;

  constructor(
    broker: FetchBroker,
    sessions: FetchSessionCache,
    request: FetchRequest,
    context: RequestContext,
    plan: FetchPlan,
  ) {
    this.#broker = broker;
    this.#sessions = sessions;
    this.#request = request;
    this.#context = context;
    this.#plan = plan;
    this.#follower = followerOf(request);
    // Cap `minBytes` at the maximum response size, or it could never be satisfied.
    this.#minBytes = Math.min(request.minBytes, request.maxBytes, broker.fetchMaxBytes());
  }

  start(): EventualResponse<FetchResponseDraft> {
    const read = this.#read();
    // A DeferredResponse is thenable, so the returned promise resolves to the final response.
    if (read instanceof Promise)
      return read.then((completedRead) => this.#respondOrWait(completedRead));
    return this.#respondOrWait(read);
  }

  watch({ partition, readableBytes }: ReadPartition): void {
    this.#watched.set(partition, readableBytes);
    partition.addWaiter(this);
    // Count the records that were appended since the read.
    this.onPartitionChange(partition);
  }

  onPartitionChange(partition: Partition): void {
    const seenBytes = this.#watched.get(partition) ?? 0;
    const readableBytes = readableBytesOf(partition, this.#follower);
    this.#watched.set(partition, readableBytes);
    this.#accumulatedBytes += readableBytes - seenBytes;

    // Byte counts apply only on a leader. With rack-aware fetching, a follower's request must also
    // wake up for a new high watermark, which its consumers need.
    const awaitsBytes =
      partition.isLeader && (this.#follower === undefined || !this.#broker.selectsReplicaByRack);
    if (awaitsBytes && this.#accumulatedBytes < this.#minBytes) return;
    if (this.#isReading || this.#isDone) return;

    this.#isReading = true;
    // Defer to the end of the event-loop iteration, so that one read covers all of its appends.
    this.#broker.clock.atEndOfTurn(() => this.#readAgain("partition-changed"));
  }

  #read(): FetchRead | Promise<FetchRead> {
    return new FetchRead(this.#broker, this.#request, this.#context).run(this.#partitionsToRead());
  }

  #partitionsToRead(): Iterable<FetchedPartition> {
    const { session, partitions } = this.#plan;
    if (session === undefined) return partitions.values();

    const { acls, brokers } = this.#broker.image();
    const { access, apiVersion, receivedMs } = this.#context;
    const { isolationLevel, rackId } = this.#request;
    const { replicaId, brokerEpoch } = this.#follower ?? {};
    return session.activity.startRead(
      [acls, brokers, access, apiVersion, isolationLevel, rackId, replicaId, brokerEpoch],
      { fetchedMs: this.#broker.clock.monotonicMs(), receivedMs },
    );
  }

  #respondOrWait(read: FetchRead): EventualResponse<FetchResponseDraft> {
    const { maxWaitMs } = this.#request;
    const { session, epoch, partitions } = this.#plan;
    const isSuperseded = session !== undefined && session.epoch !== epoch;
    if (this.#isSatisfiedBy(read) || maxWaitMs <= 0 || partitions.size === 0 || isSuperseded) {
      return this.#buildResponse(read);
    }

    read.release();
    if (session !== undefined) {
      // Read again if idle partitions became active during the read.
      if (session.activity.activeCount > read.responses.length) return this.start();
      session.activity.delayedFetch = this;
    }

    this.#accumulatedBytes = read.bytes;
    this.#deferred = new DeferredResponse();
    this.#timer = this.#broker.clock.schedule(maxWaitMs, () => this.#readAgain("timeout"));
    for (const each of read.partitions) this.watch(each);
    // Registered last, because `onClosed` fires synchronously if the client has disconnected.
    this.#context.onClosed(() => this.#complete(undefined));

    return this.#deferred;
  }

  #isSatisfiedBy(read: FetchRead): boolean {
    return read.bytes >= this.#minBytes || read.mustRespond;
  }

  #readAgain(reason: WakeReason): void {
    if (this.#isDone) return;
    if (reason === "timeout") this.#stopWaiting();

    // Catch errors here, because this runs in a timer callback.
    try {
      const read = this.#read();
      if (read instanceof Promise) {
        read
          .then((completedRead) => this.#tryComplete(completedRead, reason))
          .catch((error: unknown) => this.#fail(error));
      } else this.#tryComplete(read, reason);
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.#stopWaiting();
    if (this.#isDone) return;

    this.#isDone = true;
    this.#deferred?.reject(error);
  }

  #tryComplete(read: FetchRead, reason: WakeReason): void {
    this.#isReading = false;
    if (this.#isDone) return read.release();

    if (reason === "partition-changed" && !this.#isSatisfiedBy(read)) {
      // The new records may belong to an open transaction, which read_committed cannot see yet.
      // Keep `#accumulatedBytes`, so that the transaction marker wakes this request.
      read.release();
      return;
    }

    this.#complete(this.#buildResponse(read));
  }

  #complete(response: FetchResponseDraft | undefined): void {
    this.#stopWaiting();
    if (this.#isDone) return;

    this.#isDone = true;
    this.#deferred?.resolve(response);
  }

  #stopWaiting(): void {
    this.#timer?.cancel();
    for (const partition of this.#watched.keys()) partition.removeWaiter(this);
    this.#watched.clear();

    const activity = this.#plan.session?.activity;
    if (activity?.delayedFetch === this) activity.delayedFetch = undefined;
  }

  #buildResponse(read: FetchRead): FetchResponseDraft {
    this.#context.onSent(() => read.release());
    read.chargeLeaderThrottle();

    const { session, epoch } = this.#plan;
    if (session !== undefined && session.epoch !== epoch) {
      // A later request advanced the session's epoch while this one was waiting.
      return fetchErrorResponse("INVALID_FETCH_SESSION_EPOCH", session.id);
    }

    const response: FetchResponseDraft = {
      throttleTimeMs: 0,
      errorCode: 0,
      sessionId: this.#keepOrEvictSession(read),
      responses: this.#chargeQuota(read) > 0 ? [] : this.#topicResponses(read),
    };
    if (read.needsNodeEndpoints)
      response.nodeEndpoints = endpointsOf(this.#broker.image(), this.#context.listenerName);
    return response;
  }

  /**
   * Returns the session id for the response. Evicts a session with too many unknown partitions,
   * after which its client sends full requests.
   */
  #keepOrEvictSession({ responses }: FetchRead): number {
    const { kind, session } = this.#plan;
    if (session === undefined) return 0;

    let unknownBytes = 0;
    for (const { requested, response } of responses) {
      if (response.errorCode !== 0 && unknownPartitionCodes.includes(response.errorCode))
        unknownBytes += SESSION_ENTRY_BYTES + requested.topic.length;
    }
    if (unknownBytes <= UNKNOWN_BYTES_MAX) return session.id;

    this.#sessions.remove(session.id);
    return kind === "full" ? 0 : session.id;
  }

  /**
   * Returns the throttle time. A consumer over its quota gets an empty response, and fetches the
   * same records later.
   */
  #chargeQuota({ bytes }: FetchRead): number {
    const context = this.#context;
    const { quotas } = context.guard;
    if (!quotas.isActive || this.#follower !== undefined) return 0;

    context.throttleMs = quotas.recordFetch(context, bytes, this.#broker.clock.monotonicMs());
    return context.throttleMs;
  }

  #updateTopicMetrics(read: FetchRead): void {
    const { session } = this.#plan;
    read.updateTopicMetrics();
    if (session !== undefined) session.activity.fetchCount += 1;
  }

  #topicResponses(read: FetchRead): TopicResponse[] {
    this.#updateTopicMetrics(read);

    const { kind, session } = this.#plan;
    const responses: TopicResponse[] = [];
    let current: { key: string; partitions: PartitionResponse[] } | undefined;
    for (const { requested, response } of read.responses) {
      const shouldInclude = session === undefined || session.shouldInclude(requested, response);
      if (kind === "incremental" && !shouldInclude) continue;

      const key = requested.topic === "" ? requested.topicId : requested.topic;
      if (current?.key !== key) {
        current = { key, partitions: [] };
        responses.push({
          topic: requested.topic,
          topicId: requested.topicId,
          partitions: current.partitions,
        });
      }
      current.partitions.push(response);
    }

    if (session !== undefined && !read.hasWaited) {
      for (const each of read.partitions) if (each.isAtEnd) session.activity.markIdle(each);
    }

    return responses;
  }
}
