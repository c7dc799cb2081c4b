import type { ApiError } from "@naru/protocol";
import type { ShareFetchRequest } from "@naru/protocol/messages/share-fetch";
import type { Partition } from "../partition/partition.ts";
import type {
  Delivery,
  FetchBudget,
  FetchQueue,
  QueuedFetch,
} from "../share-partition/fetch-queue.ts";
import { sizeOf } from "../share-partition/record-window.ts";
import { noError } from "../share-partition/share-partition.ts";
import type { SessionPartition, ShareSession } from "../share-partition/share-sessions.ts";
import { bytesOf } from "./fetched-bytes.ts";
import { findShareLeader, type ShareCall, type SharePartitionId } from "./share-request.ts";

/** The acquire modes. The index is the code on the wire. */
export const acquireModes = ["batch_optimized", "record_limit"] as const;

/** The records or the error of one partition. */
export interface FetchResult {
  readonly id: SharePartitionId;
  readonly result: ApiError;
  readonly delivery?: Delivery;
}

/**
 * The fetching part of one ShareFetch request. It joins the queue of each partition in the session,
 * and ends with the first records, a new error, or `maxWaitMs`.
 */
export class ShareFetchCall {
  readonly #call: ShareCall;
  readonly #session: ShareSession;
  readonly #budget: FetchBudget;
  readonly #deadlineMs: number;
  readonly #queued = new Map<QueuedFetch, FetchQueue>();
  readonly #results: FetchResult[] = [];
  #availableBytes = 0;
  #deliveredBytes = 0;
  #mustRespond = false;
  #isFinished = false;
  #stopWaiting: (() => void) | undefined;

  constructor(call: ShareCall, session: ShareSession, request: ShareFetchRequest) {
    const { broker, context } = call;
    this.#call = call;
    this.#session = session;

    this.#deadlineMs = broker.clock.monotonicMs() + request.maxWaitMs;
    const quotaBytes = Math.max(1, context.guard.quotas.fetchBytesMax(context));
    const maxBytes = Math.min(request.maxBytes, broker.fetchMaxBytes(), quotaBytes);
    this.#budget = {
      mode: acquireModes[request.shareAcquireMode]!,
      batchSize: request.batchSize,
      maxRecords: request.maxRecords,
      maxBytes: Math.max(0, maxBytes),
      minBytes: Math.min(request.minBytes, maxBytes),
      // As in Kafka, and unlike with Fetch, a limit of 0 returns no records.
      minOneBatch: request.maxBytes > 0,
    };

    if (request.maxRecords <= 0) {
      this.#isFinished = true;
      return;
    }

    session.fetch?.finish();
    session.fetch = this;
    context.onClosed(() => this.finish());
  }

  /** Resolves with the partitions that have records or an error. */
  async run(): Promise<FetchResult[]> {
    if (this.#isFinished) return [];
    for (const id of this.#rotatedPartitions()) {
      if (this.#isFinished) break;
      const coldRead = this.#joinFetchQueue(id);
      if (coldRead !== undefined) await coldRead;
    }
    if (!this.#mustRespond && this.#queued.size > 0) await this.#wait();
    if (this.#budget.minBytes > 1) {
      // Takes the records that were declined because they were less than `minBytes`.
      this.#budget.minBytes = 0;
      for (const [fetch, queue] of this.#queued) await queue.add(fetch);
    }
    this.finish();
    this.#chargeQuota();
    return this.#results;
  }

  /** Stops acquiring records. */
  finish(): void {
    this.#isFinished = true;
    if (this.#session.fetch === this) this.#session.fetch = undefined;
    for (const [fetch, queue] of this.#queued) queue.remove(fetch);
    this.#queued.clear();
    this.#respond();
  }

  /** Each fetch starts at another partition, so that a backlog in one does not starve the rest. */
  #rotatedPartitions(): SessionPartition[] {
    const partitions = [...this.#session.partitions.values()];
    const first = this.#session.fetchCount % Math.max(1, partitions.length);
    this.#session.fetchCount += 1;
    return partitions.splice(first).concat(partitions);
  }

  #joinFetchQueue(id: SessionPartition): Promise<void> | void {
    const partition = findShareLeader(this.#call, id);
    if ("error" in partition) return this.#fail(id, partition);
    const sharePartition = this.#call.broker.sharePartitions.open(this.#session.groupId, partition);
    if (id.isNew) void sharePartition.load();
    id.isNew = false;
    if (partition.counters !== undefined) partition.counters.totalShareFetchRequests += 1;
    const fetch = this.#queuedFetch(id, partition);
    this.#queued.set(fetch, sharePartition.fetches);
    return sharePartition.fetches.add(fetch);
  }

  #queuedFetch(id: SessionPartition, { counters }: Partition): QueuedFetch {
    let countedBytes = 0;
    const fetch: QueuedFetch = {
      memberId: this.#session.memberId,
      budget: this.#budget,
      accepts: (availableBytes) => {
        // Checked again, so that a waiting request does not outlast its ACL.
        const found = findShareLeader(this.#call, id);
        if ("error" in found) {
          fetch.fail(found);
          return false;
        }

        const { minBytes } = this.#budget;
        const bytes = Math.min(availableBytes, minBytes);
        this.#availableBytes += bytes - countedBytes;
        countedBytes = bytes;
        return this.#availableBytes >= minBytes;
      },
      deliver: (delivery) => {
        this.#queued.delete(fetch);
        if (counters !== undefined) counters.bytesOut += bytesOf(delivery.records);
        this.#deliver(id, delivery);
      },
      fail: (error) => {
        this.#queued.get(fetch)?.remove(fetch);
        this.#queued.delete(fetch);
        if (counters !== undefined) counters.failedShareFetchRequests += 1;
        this.#fail(id, error);
        if (error.error === "NOT_LEADER_OR_FOLLOWER") this.#respond();
      },
    };

    return fetch;
  }

  #deliver(id: SessionPartition, delivery: Delivery): void {
    this.#call.context.onSent(() => delivery.read.release());
    this.#results.push({ id, result: noError, delivery });
    id.lastError = "NONE";
    const budget = this.#budget;
    const bytes = bytesOf(delivery.records);
    this.#deliveredBytes += bytes;
    budget.minOneBatch = false;
    budget.maxBytes -= bytes;
    for (const range of delivery.acquired) budget.maxRecords -= sizeOf(range);
    if (budget.maxRecords <= 0 || budget.maxBytes <= 0) this.finish();
    else this.#respond();
  }

  /** A repeated error does not end the wait. The client would otherwise fetch in a busy loop. */
  #fail(id: SessionPartition, result: ApiError): void {
    this.#results.push({ id, result });
    if (id.lastError !== result.error) this.#respond();
    id.lastError = result.error;
  }

  #respond(): void {
    this.#mustRespond = true;
    this.#stopWaiting?.();
  }

  async #wait(): Promise<void> {
    const { clock } = this.#call.broker;
    const waitMs = this.#deadlineMs - clock.monotonicMs();
    if (waitMs <= 0) return;
    const timer = clock.schedule(Math.ceil(waitMs), () => this.#respond());
    await new Promise<void>((resolve) => {
      this.#stopWaiting = resolve;
    });
    timer.cancel();
  }

  /** The records are locked, so a throttled client still receives them, unlike with Fetch. */
  #chargeQuota(): void {
    const { broker, context } = this.#call;
    const { quotas } = context.guard;
    if (!quotas.isActive) return;
    context.throttleMs = quotas.recordSentBytes(
      context,
      this.#deliveredBytes,
      broker.clock.monotonicMs(),
    );
  }
}
