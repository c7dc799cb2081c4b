import type { ErrorName } from "@naru/protocol";
import { initializeShareGroupStateCall } from "@naru/protocol/messages/initialize-share-group-state";
import { readShareGroupStateCall } from "@naru/protocol/messages/read-share-group-state";
import { writeShareGroupStateCall } from "@naru/protocol/messages/write-share-group-state";
import { deleteShareGroupStateCall } from "@naru/protocol/messages/delete-share-group-state";
import { readShareGroupStateSummaryCall } from "@naru/protocol/messages/read-share-group-state-summary";
import { exponentialBackoffMs, type Clock } from "@naru/runtime";
import type { ShareCoordinator } from "../../coordinator/share/share-coordinator.ts";
import {
  shareCoordinatorKey,
  type InitialShareState,
  type SharePartitionKey,
  type ShareStateFailure,
  type ShareStatePersister,
  type ShareStateResult,
  type ShareStateSummary,
  type ShareStateUpdate,
  type StoredShareState,
} from "../../coordinator/share/share-state-persister.ts";
import { SHARE_STATE_TOPIC } from "../../metadata/internal-topics.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { NO_LEADER } from "../../metadata/partition-image.ts";
import type { OtherBrokers } from "../other-brokers.ts";
import { ShareStateSender } from "./share-state-sender.ts";

/** Longer than a default coordinator failover, and shorter than a client's timeout. */
const RETRY_MS_MAX = 15_000;
const RETRY_BACKOFF = { initialMs: 10, maxMs: 500 };

const coordinatorErrors: ReadonlySet<ErrorName> = new Set([
  "NOT_COORDINATOR",
  "COORDINATOR_NOT_AVAILABLE",
  "COORDINATOR_LOAD_IN_PROGRESS",
]);
const coordinatorUnavailable: ShareStateFailure = {
  error: "COORDINATOR_NOT_AVAILABLE",
  message: `The share coordinator is not available. Check the partitions of ${SHARE_STATE_TOPIC}.`,
};

export interface ClusterShareStateOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  readonly local: ShareCoordinator;
  readonly otherBrokers: OtherBrokers;
  readonly image: () => MetadataImage;
  readonly createTopic: () => Promise<void>;
}

/**
 * Routes each operation to the share coordinator of its key, in process or on another broker, and
 * retries while that coordinator moves. Corresponds to Kafka's DefaultStatePersister.
 */
export class ClusterShareState implements ShareStatePersister {
  readonly #options: ClusterShareStateOptions;
  readonly #initialize: ShareStateSender<InitialShareState>;
  readonly #read: ShareStateSender<{ leaderEpoch: number }, StoredShareState>;
  readonly #write: ShareStateSender<ShareStateUpdate>;
  readonly #delete: ShareStateSender<object>;
  readonly #readSummary: ShareStateSender<{ leaderEpoch: number }, ShareStateSummary>;
  /** Each function ends the backoff of one operation. */
  readonly #backoffs = new Set<() => void>();
  #isClosed = false;

  constructor(options: ClusterShareStateOptions) {
    this.#options = options;
    this.#initialize = new ShareStateSender(options, initializeShareGroupStateCall);
    this.#read = new ShareStateSender(options, readShareGroupStateCall);
    this.#write = new ShareStateSender<ShareStateUpdate>(options, writeShareGroupStateCall);
    this.#delete = new ShareStateSender(options, deleteShareGroupStateCall);
    this.#readSummary = new ShareStateSender(options, readShareGroupStateSummaryCall);
  }

  async initialize(key: SharePartitionKey, initial: InitialShareState): Promise<ShareStateResult> {
    if (!this.#hasTopic) await this.#options.createTopic();
    return this.#route(key, this.#initialize, initial, (local) => local.initialize(key, initial));
  }

  read(key: SharePartitionKey, leaderEpoch: number): Promise<ShareStateResult<StoredShareState>> {
    return this.#route(key, this.#read, { leaderEpoch }, (local) => local.read(key, leaderEpoch));
  }

  write(key: SharePartitionKey, update: ShareStateUpdate): Promise<ShareStateResult> {
    return this.#route(key, this.#write, update, (local) => local.write(key, update));
  }

  async delete(key: SharePartitionKey): Promise<ShareStateResult> {
    if (!this.#hasTopic) return { error: "NONE" };
    return this.#route(key, this.#delete, {}, (local) => local.delete(key));
  }

  readSummary(key: SharePartitionKey): Promise<ShareStateResult<ShareStateSummary>> {
    return this.#route(key, this.#readSummary, { leaderEpoch: -1 }, (local) =>
      local.readSummary(key),
    );
  }

  /** Fails the operations that wait for a retry. */
  close(): void {
    this.#isClosed = true;
    for (const endBackoff of this.#backoffs) endBackoff();
  }

  get #hasTopic(): boolean {
    return this.#options.image().topics.byName(SHARE_STATE_TOPIC) !== undefined;
  }

  async #route<Fields, Value>(
    key: SharePartitionKey,
    sender: ShareStateSender<Fields, Value>,
    fields: Fields,
    runLocally: (local: ShareCoordinator) => Promise<ShareStateResult<Value>>,
  ): Promise<ShareStateResult<Value>> {
    const { clock, nodeId, local } = this.#options;
    const deadlineMs = clock.monotonicMs() + RETRY_MS_MAX;

    for (let attempt = 0; !this.#isClosed && clock.monotonicMs() < deadlineMs; attempt += 1) {
      const leader = this.#coordinatorOf(key);
      if (leader === undefined) break;
      if (leader !== NO_LEADER) {
        const result = await (leader === nodeId
          ? runLocally(local)
          : sender.send(leader, key, fields));
        if (!this.#isRetriable(result.error, key)) return result;
      }
      if (!this.#isClosed) await this.#backOff(attempt);
    }

    return coordinatorUnavailable;
  }

  /** Returns undefined if the state topic does not exist. */
  #coordinatorOf(key: SharePartitionKey): number | undefined {
    const { local, image } = this.#options;
    const partition = local.shards.partitionFor(shareCoordinatorKey(key));
    if (partition === undefined) return undefined;
    return image().topics.byName(SHARE_STATE_TOPIC)?.partitions.get(partition)?.leader;
  }

  #isRetriable(error: ErrorName, { topicId, partition }: SharePartitionKey): boolean {
    if (error !== "UNKNOWN_TOPIC_OR_PARTITION") return coordinatorErrors.has(error);
    // The coordinator's metadata may not contain a new partition yet.
    return this.#options.image().topics.byId(topicId)?.partitions.has(partition) === true;
  }

  #backOff(attempt: number): Promise<void> {
    return new Promise((resolve) => {
      const endBackoff = (): void => {
        timer.cancel();
        this.#backoffs.delete(endBackoff);
        resolve();
      };
      const timer = this.#options.clock.schedule(
        exponentialBackoffMs(attempt, RETRY_BACKOFF),
        endBackoff,
      );
      this.#backoffs.add(endBackoff);
    });
  }
}
