import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  FetchRequest,
  FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import type { ReadResult } from "../log/log.ts";
import type { Partition } from "../partition/partition.ts";
import { may, type Caller } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import type { FetchedPartition, ReadPartition } from "./fetched-partition.ts";
import { FIRST_VERSION_WITH_TOPIC_IDS } from "./fetch-plan.ts";
import {
  checkLeaderEpoch,
  findLeader,
  findReadable,
  topicImageOf,
  isTopicRefused,
} from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";
import { preferredReadReplica } from "./preferred-read-replica.ts";

/** The parts of the broker that the Fetch handler uses. */
export type FetchBroker = Pick<
  ApiBroker,
  "clock" | "replicas" | "image" | "fetchMaxBytes" | "leaderThrottle" | "selectsReplicaByRack"
>;

const FOLLOWERS_SERVE_SINCE_VERSION = 11;
const LEADER_SINCE_VERSION = 16;
const NO_EPOCH = -1;
const NO_RECORDS: readonly Uint8Array[] = [];

export interface PartitionRead {
  readonly asked: FetchedPartition;
  readonly response: PartitionResponse;
}

type FetchCaller = Caller & { readonly receivedMs: number };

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
  readonly #version: number;
  readonly #isCommitted: boolean;
  readonly #caller: FetchCaller;
  readonly #follower: FetchingFollower | undefined;
  readonly #reads: ReadResult[] = [];
  /** The consumer's rack if it may be redirected to a follower. Otherwise empty. */
  readonly #rack: string;
  readonly #listenerName: string;
  /** Bytes read for throttled replicas that are in sync, and for those that are catching up. */
  #inSyncBytes = 0;
  #catchUpBytes = 0;
  #bytesLeft: number;

  constructor(
    broker: FetchBroker,
    options: { request: FetchRequest; version: number; caller: FetchCaller; listenerName: string },
  ) {
    this.#broker = broker;
    this.#version = options.version;
    this.#caller = options.caller;
    this.#follower = followerOf(options.request);
    this.#isCommitted = options.request.isolationLevel === 1 && this.#follower === undefined;
    const mayRedirect = broker.selectsReplicaByRack && this.#follower === undefined;
    this.#rack = mayRedirect ? options.request.rackId : "";
    this.#listenerName = options.listenerName;
    this.#bytesLeft = Math.min(options.request.maxBytes, broker.fetchMaxBytes());
  }

  /** Reads the partitions. Returns a promise only if a cold read must wait for the disk. */
  run(partitions: Iterable<FetchedPartition>): this | Promise<this> {
    try {
      const run = this.#runFrom(partitions[Symbol.iterator]());
      return run instanceof Promise
        ? run.catch((error: unknown) => this.#releaseAndThrow(error))
        : run;
    } catch (error) {
      return this.#releaseAndThrow(error);
    }
  }

  /** Releases the read buffers. Call it once the response is sent or discarded. */
  release(): void {
    for (const read of this.#reads.splice(0)) read.release();
  }

  /** Charges the leader's throttle. Call it when this read becomes the response. */
  countThrottled(): void {
    if (this.#follower === undefined) return;
    this.#broker.leaderThrottle.count(this.#inSyncBytes, { isInSync: true });
    this.#broker.leaderThrottle.count(this.#catchUpBytes, { isInSync: false });
  }

  /** Updates the topics' metrics. Call it when the records of this read are sent. */
  countSent(): void {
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

  #runFrom(rest: Iterator<FetchedPartition>): this | Promise<this> {
    for (let next = rest.next(); next.done !== true; next = rest.next()) {
      const asked = next.value;
      const response = emptyResponse(asked.index);
      this.responses.push({ asked, response });
      const partition = this.#isUnauthorized(asked)
        ? this.#deny(response)
        : this.#find(asked, response);
      if (partition === undefined || this.#diverges(partition, asked, response)) continue;
      if (this.#redirectsToFollower(partition, asked, response)) continue;
      const read = this.#readLog(partition, asked, response);
      if (read instanceof Promise) {
        this.hasWaited = true;
        return read.then((done) => {
          this.#take(done, { partition, asked, response });
          return this.#runFrom(rest);
        });
      }
      this.#take(read, { partition, asked, response });
    }
    return this;
  }

  /**
   * Checks authorization on every read, so that a revoked ACL also applies to a waiting request.
   */
  #isUnauthorized({ topic, topicId }: FetchedPartition): boolean {
    if (this.#follower !== undefined)
      return !may(this.#caller, "CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME);
    const named = this.#version < FIRST_VERSION_WITH_TOPIC_IDS ? { name: topic } : { topicId };
    return isTopicRefused(this.#broker, this.#caller, "READ", named);
  }

  #deny(response: PartitionResponse): undefined {
    response.abortedTransactions = [];
    return this.#fail(response, "TOPIC_AUTHORIZATION_FAILED");
  }

  #find(asked: FetchedPartition, response: PartitionResponse): Partition | undefined {
    const { topic, topicId, index } = asked;
    const named = this.#version < FIRST_VERSION_WITH_TOPIC_IDS ? { name: topic } : { topicId };
    const needsLeader =
      this.#follower !== undefined || this.#version < FOLLOWERS_SERVE_SINCE_VERSION;
    const found = (needsLeader ? findLeader : findReadable)(this.#broker, named, index);
    if (found.partition === undefined) {
      if (found.error === "NOT_LEADER_OR_FOLLOWER") {
        this.#setCurrentLeader(response, topicImageOf(this.#broker, named)?.partitions.get(index));
      } else {
        // Kafka sends an empty list for an unknown topic, where other errors have null.
        response.abortedTransactions = [];
      }
      return this.#fail(response, found.error);
    }
    const { partition } = found;
    const error = this.#mayRead(partition, asked);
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
    const consumer = { rack: this.#rack, listenerName: this.#listenerName, fetchOffset };
    const replicaId = preferredReadReplica(partition, this.#broker.image().brokers, consumer);
    if (replicaId === undefined) return false;
    setLogOffsets(partition, response);
    response.preferredReadReplica = replicaId;
    this.mustRespond = true;
    return true;
  }

  #setCurrentLeader(
    response: PartitionResponse,
    known: { readonly leader: number; readonly leaderEpoch: number } | undefined,
  ): void {
    if (known === undefined || this.#version < LEADER_SINCE_VERSION) return;
    response.currentLeader = { leaderId: known.leader, leaderEpoch: known.leaderEpoch };
    this.needsNodeEndpoints = true;
  }

  #mayRead(partition: Partition, asked: FetchedPartition): ErrorName {
    // Kafka treats any negative leader epoch as absent.
    const epoch = Math.max(NO_EPOCH, asked.currentLeaderEpoch);
    const error = checkLeaderEpoch(partition, epoch);
    if (error !== "NONE" || this.#follower === undefined) return error;
    if (partition.inSync.isFollower(this.#follower.replicaId)) return "NONE";
    // The same errors that Kafka returns to a replica that is not assigned to the partition.
    return epoch === NO_EPOCH ? "NOT_LEADER_OR_FOLLOWER" : "UNKNOWN_LEADER_EPOCH";
  }

  /** Reads from the log. On failure, sets the error in the response and returns undefined. */
  #readLog(
    partition: Partition,
    asked: FetchedPartition,
    response: PartitionResponse,
  ): ReadResult | undefined | Promise<ReadResult | undefined> {
    const failed = (error: unknown): undefined => {
      if (partition.counters !== undefined) partition.counters.failedFetchRequests += 1;
      return this.#fail(response, partition.errorOf(error));
    };
    const followerId =
      this.#follower && this.#recordFollowerFetch(this.#follower, partition, asked);
    const readableBytes = readableBytesOf(partition, this.#follower);
    this.partitions.push({
      asked,
      partition,
      readableBytes,
      followerId,
      readBytes: 0,
      isAtEnd: false,
    });
    const allowedBytes = this.#allowedBytes(partition);
    try {
      const read = partition.read({
        startOffset: asked.fetchOffset,
        maxOffset: this.#readableEndOffset(partition),
        maxBytes: Math.max(0, Math.min(asked.maxBytes, this.#bytesLeft, allowedBytes)),
        minOneBatch: this.bytes === 0 && allowedBytes > 0,
      });
      return read instanceof Promise ? read.catch(failed) : read;
    } catch (error) {
      return failed(error);
    }
  }

  /** Returns the bytes that the leader's replication throttle allows for this partition. */
  #allowedBytes(partition: Partition): number {
    const { leaderThrottle } = this.#broker;
    if (this.#follower === undefined || !leaderThrottle.covers(partition)) return Infinity;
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
    const { clock } = this.#broker;
    const { logStartOffset, logEndOffset } = partition.log;
    const isPresent = this.#broker.image().brokers.get(replicaId)?.epoch === brokerEpoch;
    if (!isPresent || fetchOffset < logStartOffset || fetchOffset > logEndOffset) return undefined;
    const nowMs = clock.monotonicMs();
    const { receivedMs } = this.#caller;
    partition.followerFetched({
      replicaId,
      brokerEpoch,
      offset: fetchOffset,
      startOffset,
      nowMs,
      receivedMs,
    });
    return replicaId;
  }

  #readableEndOffset(partition: Partition): number {
    if (this.#follower !== undefined) return partition.log.writtenEndOffset;
    return partition.readableEndOffset(this.#isCommitted ? "read_committed" : "read_uncommitted");
  }

  #take(
    read: ReadResult | undefined,
    { partition, asked, response }: PartitionRead & { partition: Partition },
  ): void {
    if (read === undefined) return;
    // Track the read first, so that its buffers are released even if a later step fails.
    this.#reads.push(read);
    if (read.error !== "NONE") {
      this.#fail(response, read.error);
      return;
    }
    if (this.#isCommitted && !this.#setAbortedTransactions(partition, asked, response)) return;
    setLogOffsets(partition, response);
    response.records = read.chunks;

    const last = this.partitions.at(-1)!;
    last.readBytes = read.bytes;
    last.isAtEnd = asked.fetchOffset === this.#readableEndOffset(partition);
    this.bytes += read.bytes;
    this.#bytesLeft -= read.bytes;
    if (this.#follower === undefined) return;

    const { leaderThrottle, selectsReplicaByRack } = this.#broker;
    // Unlike Kafka, send a new high watermark immediately, because the follower's consumers need
    // it.
    const sent = asked.sentHighWatermark;
    if (selectsReplicaByRack && sent >= 0 && sent < partition.highWatermark)
      this.mustRespond = true;
    if (!leaderThrottle.covers(partition)) return;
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
    asked: FetchedPartition,
    response: PartitionResponse,
  ): boolean {
    try {
      response.abortedTransactions = partition.abortedTransactions(
        asked.fetchOffset,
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
  #diverges(partition: Partition, asked: FetchedPartition, response: PartitionResponse): boolean {
    if (asked.lastFetchedEpoch < 0) return false;
    const { epoch, endOffset } = partition.log.endOffsetForEpoch(asked.lastFetchedEpoch);
    if (epoch < 0 || endOffset < 0) {
      this.#fail(response, "OFFSET_OUT_OF_RANGE");
      return true;
    }
    if (epoch === asked.lastFetchedEpoch && endOffset >= asked.fetchOffset) return false;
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
