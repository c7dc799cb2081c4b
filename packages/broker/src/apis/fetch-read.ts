import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  FetchRequest,
  FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import type { ReadResult } from "../log/log.ts";
import type { Partition } from "../partition/partition.ts";
import { isAuthorized } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import type { FetchedPartition, ReadPartition } from "./fetched-partition.ts";
import { FIRST_VERSION_WITH_TOPIC_IDS } from "./fetch-plan.ts";
import {
  checkLeaderEpoch,
  findLeader,
  findReadable,
  topicImageOf,
  isTopicUnauthorized,
  type RequestedTopic,
} from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { RequestContext } from "./api.ts";
import { preferredReadReplica } from "./preferred-read-replica.ts";

/** The parts of the broker that the Fetch handler uses. */
export type FetchBroker = Pick<
  ApiBroker,
  "clock" | "replicas" | "image" | "fetchMaxBytes" | "leaderThrottle" | "selectsReplicaByRack"
>;

const FIRST_VERSION_WITH_FOLLOWER_FETCHING = 11;
const FIRST_VERSION_WITH_CURRENT_LEADER = 16;
const NO_EPOCH = -1;
const NO_RECORDS: readonly Uint8Array[] = [];

export interface PartitionRead {
  readonly requested: FetchedPartition;
  readonly response: PartitionResponse;
}

/** Identifies the follower that sent a Fetch request. */
export interface FetchingFollower {
  readonly replicaId: number;
  readonly brokerEpoch: number;
}

/**
 * Returns the follower that sent the request, or undefined for a consumer. Version 15 moved the
 * replica id into `replicaState`, which also has the broker epoch.
 */
export function followerOf({
  replicaId,
  replicaState,
}: FetchRequest): FetchingFollower | undefined {
  const id = Math.max(replicaId, replicaState.replicaId);
  return id < 0 ? undefined : { replicaId: id, brokerEpoch: replicaState.replicaEpoch };
}

/**
 * Returns a running count of the bytes visible to a reader. Consumers stop at the high watermark.
 */
export function readableBytesOf(
  partition: Partition,
  follower: FetchingFollower | undefined,
): number {
  return follower === undefined ? partition.readableBytes : partition.writtenBytes;
}

/**
 * One read pass over the partitions of a Fetch request, until `maxBytes` is reached. The first
 * batch is returned even if it exceeds all limits, so that the reader always makes progress.
 */
export class FetchRead {
  readonly responses: PartitionRead[] = [];
  /** The local partitions that were read, which a delayed Fetch can wait on. */
  readonly partitions: ReadPartition[] = [];
  bytes = 0;
  /**
   * Whether the response must be sent without waiting for more records. Set for an error, a
   * diverging epoch, a preferred read replica, or a new high watermark for a follower that serves
   * consumers.
   */
  mustRespond = false;
  /** Whether a partition reports its current leader, so the response needs `nodeEndpoints`. */
  needsNodeEndpoints = false;
  /** Whether the pass waited for the disk, so that partitions may have changed since their read. */
  hasWaited = false;
  readonly #broker: FetchBroker;
  readonly #context: RequestContext;
  readonly #version: number;
  readonly #isReadCommitted: boolean;
  readonly #follower: FetchingFollower | undefined;
  readonly #reads: ReadResult[] = [];
  /** The consumer's rack if it may be redirected to a follower. Otherwise empty. */
  readonly #rack: string;
  /** Bytes read for throttled replicas that are in sync, and for those that are catching up. */
  #inSyncBytes = 0;
  #catchUpBytes = 0;
  #bytesLeft: number;

  constructor(broker: FetchBroker, request: FetchRequest, context: RequestContext) {
    this.#broker = broker;
    this.#context = context;
    this.#version = context.apiVersion;
    this.#follower = followerOf(request);
    this.#bytesLeft = Math.min(request.maxBytes, broker.fetchMaxBytes());

    const isConsumer = this.#follower === undefined;
    this.#isReadCommitted = isConsumer && request.isolationLevel === 1;
    this.#rack = isConsumer && broker.selectsReplicaByRack ? request.rackId : "";
  }

  /** Reads the partitions. Returns a promise only if a cold read must wait for the disk. */
  run(partitions: Iterable<FetchedPartition>): this | Promise<this> {
    try {
      const result = this.#readRemaining(partitions[Symbol.iterator]());
      return result instanceof Promise
        ? result.catch((error: unknown) => this.#releaseAndThrow(error))
        : result;
    } catch (error) {
      return this.#releaseAndThrow(error);
    }
  }

  /** Releases the read buffers. Call it once the response is sent or discarded. */
  release(): void {
    for (const read of this.#reads.splice(0)) read.release();
  }

  /** Call it when this read becomes the response. */
  chargeLeaderThrottle(): void {
    if (this.#follower === undefined) return;
    this.#broker.leaderThrottle.recordBytes(this.#inSyncBytes, { isInSync: true });
    this.#broker.leaderThrottle.recordBytes(this.#catchUpBytes, { isInSync: false });
  }

  /** Call it when the records of this read are sent. */
  updateTopicMetrics(): void {
    for (const { partition, readBytes } of this.partitions) {
      const { counters } = partition;
      if (counters === undefined) return;

      counters.totalFetchRequests += 1;
      if (this.#follower === undefined) counters.bytesOut += readBytes;
      else counters.replicationBytesOut += readBytes;
    }
  }

  #releaseAndThrow(error: unknown): never {
    this.release();
    throw error;
  }

  #readRemaining(remaining: Iterator<FetchedPartition>): this | Promise<this> {
    for (let next = remaining.next(); next.done !== true; next = remaining.next()) {
      const requested = next.value;
      const response = emptyResponse(requested.index);
      this.responses.push({ requested, response });

      const partition = this.#isUnauthorized(requested)
        ? this.#failUnauthorized(response)
        : this.#findPartition(requested, response);
      if (partition === undefined || this.#diverges(partition, requested, response)) continue;
      if (this.#redirectsToFollower(partition, requested, response)) continue;

      const read = this.#readLog(partition, requested, response);
      if (read instanceof Promise) {
        this.hasWaited = true;
        return read.then((completedRead) => {
          this.#addRecords(completedRead, partition, requested, response);
          return this.#readRemaining(remaining);
        });
      }
      this.#addRecords(read, partition, requested, response);
    }

    return this;
  }

  /**
   * Checks authorization on every read, so that a revoked ACL also applies to a waiting request.
   */
  #isUnauthorized(requested: FetchedPartition): boolean {
    return this.#follower === undefined
      ? isTopicUnauthorized(this.#broker, this.#context, "READ", this.#topicOf(requested))
      : !isAuthorized(this.#context, "CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME);
  }

  #topicOf({ topic, topicId }: FetchedPartition): RequestedTopic {
    return this.#version < FIRST_VERSION_WITH_TOPIC_IDS ? { name: topic } : { topicId };
  }

  #failUnauthorized(response: PartitionResponse): undefined {
    response.abortedTransactions = [];
    return this.#fail(response, "TOPIC_AUTHORIZATION_FAILED");
  }

  #findPartition(requested: FetchedPartition, response: PartitionResponse): Partition | undefined {
    const { index } = requested;
    const topic = this.#topicOf(requested);
    const needsLeader =
      this.#follower !== undefined || this.#version < FIRST_VERSION_WITH_FOLLOWER_FETCHING;

    const found = (needsLeader ? findLeader : findReadable)(this.#broker, topic, index);
    if (found.partition === undefined) {
      if (found.error === "NOT_LEADER_OR_FOLLOWER") {
        this.#setCurrentLeader(response, topicImageOf(this.#broker, topic)?.partitions.get(index));
      } else {
        // Kafka sends an empty list for an unknown topic, where other errors have null.
        response.abortedTransactions = [];
      }
      return this.#fail(response, found.error);
    }

    const { partition } = found;
    const error = this.#checkEpochAndReplica(partition, requested);
    if (error === "NONE") return partition;

    this.#fail(response, error);
    // If the client's leader epoch is newer than this broker's, the local leader information is
    // stale and must not be returned.
    if (error !== "UNKNOWN_LEADER_EPOCH") {
      const { leaderId: leader, leaderEpoch } = partition;
      this.#setCurrentLeader(response, { leader, leaderEpoch });
    }
    return undefined;
  }

  #redirectsToFollower(
    partition: Partition,
    { fetchOffset }: FetchedPartition,
    response: PartitionResponse,
  ): boolean {
    if (this.#rack === "" || !partition.isLeader) return false;

    const consumer = { rack: this.#rack, listenerName: this.#context.listenerName, fetchOffset };
    const replicaId = preferredReadReplica(partition, this.#broker.image().brokers, consumer);
    if (replicaId === undefined) return false;

    setLogOffsets(partition, response);
    response.preferredReadReplica = replicaId;
    this.mustRespond = true;
    return true;
  }

  #setCurrentLeader(
    response: PartitionResponse,
    current: { readonly leader: number; readonly leaderEpoch: number } | undefined,
  ): void {
    if (current === undefined || this.#version < FIRST_VERSION_WITH_CURRENT_LEADER) return;
    response.currentLeader = { leaderId: current.leader, leaderEpoch: current.leaderEpoch };
    this.needsNodeEndpoints = true;
  }

  #checkEpochAndReplica(partition: Partition, requested: FetchedPartition): ErrorName {
    // Kafka treats any negative leader epoch as absent.
    const epoch = Math.max(NO_EPOCH, requested.currentLeaderEpoch);
    const error = checkLeaderEpoch(partition, epoch);
    if (error !== "NONE" || this.#follower === undefined) return error;

    if (partition.inSync.isFollower(this.#follower.replicaId)) return "NONE";
    // The same errors that Kafka returns to a replica that is not assigned to the partition.
    return epoch === NO_EPOCH ? "NOT_LEADER_OR_FOLLOWER" : "UNKNOWN_LEADER_EPOCH";
  }

  /** Reads from the log. On failure, sets the error in the response and returns undefined. */
  #readLog(
    partition: Partition,
    requested: FetchedPartition,
    response: PartitionResponse,
  ): ReadResult | undefined | Promise<ReadResult | undefined> {
    const onError = (error: unknown): undefined => {
      if (partition.counters !== undefined) partition.counters.failedFetchRequests += 1;
      return this.#fail(response, partition.errorOf(error));
    };

    const followerId =
      this.#follower && this.#recordFollowerFetch(this.#follower, partition, requested);
    const readableBytes = readableBytesOf(partition, this.#follower);
    this.partitions.push({
      requested,
      partition,
      readableBytes,
      followerId,
      readBytes: 0,
      isAtEnd: false,
    });

    const allowedBytes = this.#allowedBytes(partition);
    try {
      const read = partition.read({
        startOffset: requested.fetchOffset,
        maxOffset: this.#readableEndOffset(partition),
        maxBytes: Math.max(0, Math.min(requested.maxBytes, this.#bytesLeft, allowedBytes)),
        minOneBatch: this.bytes === 0 && allowedBytes > 0,
      });
      return read instanceof Promise ? read.catch(onError) : read;
    } catch (error) {
      return onError(error);
    }
  }

  /** Returns the bytes that the leader's replication throttle allows for this partition. */
  #allowedBytes(partition: Partition): number {
    const { leaderThrottle } = this.#broker;
    if (this.#follower === undefined || !leaderThrottle.isThrottled(partition)) return Infinity;
    if (partition.inSync.highWatermarkWaitsFor(this.#follower.replicaId)) return Infinity;
    return leaderThrottle.allowedBytes() - this.#catchUpBytes;
  }

  /**
   * Records that the follower has replicated everything before the fetch offset. Ignores the
   * request unless its broker epoch matches the current registration, because any client can send a
   * replica id. Returns the replica id if the fetch was recorded.
   */
  #recordFollowerFetch(
    { replicaId, brokerEpoch }: FetchingFollower,
    partition: Partition,
    { fetchOffset, logStartOffset: startOffset }: FetchedPartition,
  ): number | undefined {
    const { logStartOffset, logEndOffset } = partition.log;
    const isRegistered = this.#broker.image().brokers.get(replicaId)?.epoch === brokerEpoch;
    const isInRange = fetchOffset >= logStartOffset && fetchOffset <= logEndOffset;
    if (!isRegistered || !isInRange) return undefined;

    partition.onFollowerFetch({
      replicaId,
      brokerEpoch,
      offset: fetchOffset,
      startOffset,
      nowMs: this.#broker.clock.monotonicMs(),
      receivedMs: this.#context.receivedMs,
    });
    return replicaId;
  }

  #readableEndOffset(partition: Partition): number {
    if (this.#follower !== undefined) return partition.log.writtenEndOffset;
    return partition.readableEndOffset(
      this.#isReadCommitted ? "read_committed" : "read_uncommitted",
    );
  }

  #addRecords(
    read: ReadResult | undefined,
    partition: Partition,
    requested: FetchedPartition,
    response: PartitionResponse,
  ): void {
    if (read === undefined) return;

    // Track the read first, so that its buffers are released even if a later step fails.
    this.#reads.push(read);
    if (read.error !== "NONE") {
      this.#fail(response, read.error);
      return;
    }

    if (this.#isReadCommitted && !this.#setAbortedTransactions(partition, requested, response))
      return;
    setLogOffsets(partition, response);
    response.records = read.chunks;

    const last = this.partitions.at(-1)!;
    last.readBytes = read.bytes;
    last.isAtEnd = requested.fetchOffset === this.#readableEndOffset(partition);
    this.bytes += read.bytes;
    this.#bytesLeft -= read.bytes;
    if (this.#follower === undefined) return;

    const { leaderThrottle, selectsReplicaByRack } = this.#broker;
    // Unlike Kafka, send a new high watermark immediately, because the follower's consumers need
    // it.
    const { sentHighWatermark } = requested;
    if (
      selectsReplicaByRack &&
      sentHighWatermark >= 0 &&
      sentHighWatermark < partition.highWatermark
    )
      this.mustRespond = true;

    if (!leaderThrottle.isThrottled(partition)) return;
    if (partition.inSync.highWatermarkWaitsFor(this.#follower.replicaId))
      this.#inSyncBytes += read.bytes;
    else this.#catchUpBytes += read.bytes;
  }

  /**
   * Adds the aborted transactions to the response. If the transaction index cannot be read, sets
   * the error and returns false.
   */
  #setAbortedTransactions(
    partition: Partition,
    requested: FetchedPartition,
    response: PartitionResponse,
  ): boolean {
    try {
      response.abortedTransactions = partition.abortedTransactions(
        requested.fetchOffset,
        partition.log.lastStableOffset,
      );
      return true;
    } catch (error) {
      this.#fail(response, partition.errorOf(error));
      return false;
    }
  }

  /**
   * Returns whether the reader's log diverges from the local log, so that it must truncate first.
   * This is checked before the offset range, because a diverged reader's offset may be past the log
   * end offset (KIP-320, KIP-595).
   */
  #diverges(
    partition: Partition,
    requested: FetchedPartition,
    response: PartitionResponse,
  ): boolean {
    if (requested.lastFetchedEpoch < 0) return false;

    const { epoch, endOffset } = partition.log.endOffsetForEpoch(requested.lastFetchedEpoch);
    if (epoch < 0 || endOffset < 0) {
      this.#fail(response, "OFFSET_OUT_OF_RANGE");
      return true;
    }
    if (epoch === requested.lastFetchedEpoch && endOffset >= requested.fetchOffset) return false;

    setLogOffsets(partition, response);
    response.divergingEpoch = { epoch, endOffset };
    this.mustRespond = true;
    return true;
  }

  #fail(response: PartitionResponse, error: ErrorName): undefined {
    response.errorCode = codeOf(error);
    this.mustRespond = true;
  }
}

function setLogOffsets({ log }: Partition, response: PartitionResponse): void {
  response.highWatermark = log.highWatermark;
  response.lastStableOffset = log.lastStableOffset;
  response.logStartOffset = log.logStartOffset;
}

function emptyResponse(partitionIndex: number): PartitionResponse {
  return {
    partitionIndex,
    errorCode: 0,
    highWatermark: -1,
    lastStableOffset: -1,
    logStartOffset: -1,
    divergingEpoch: undefined,
    currentLeader: undefined,
    abortedTransactions: null,
    preferredReadReplica: undefined,
    records: NO_RECORDS,
  };
}
