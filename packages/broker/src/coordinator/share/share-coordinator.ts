import type { ShareRecordDraft } from "@naru/protocol/messages/share-records";
import type { Clock, Logger } from "@naru/runtime";
import { SHARE_STATE_TOPIC } from "../../metadata/internal-topics.ts";
import { Shards } from "../runtime/shards.ts";
import { ShareMachine } from "./share-machine.ts";
import type {
  PruneEffect,
  ShareContext,
  ShareShardOptions,
  ShareShardState,
  ShareTimer,
} from "./share-shard-state.ts";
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
} from "./share-state-persister.ts";
import {
  checkKey,
  deleteState,
  deleteStatesWhere,
  initializeState,
  readState,
  readStateSummary,
  writeState,
} from "./share-state-rules.ts";

export interface ShareCoordinatorOptions extends ShareShardOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Number of partitions of `__share_group_state`; undefined before the topic exists. */
  partitionCount(): number | undefined;
  /** Deletes the records below an offset from a partition of `__share_group_state`. */
  prune(partition: number, beforeOffset: number): void;
}

/** The share coordinator of this broker. Keys that other brokers own fail with NOT_COORDINATOR. */
export class ShareCoordinator implements ShareStatePersister {
  readonly shards: Shards<ShareShardState, ShareRecordDraft, ShareTimer, PruneEffect>;
  /** Number of writes that partition leaders have requested. */
  writeCount = 0;

  constructor(options: ShareCoordinatorOptions) {
    this.shards = new Shards({
      topic: SHARE_STATE_TOPIC,
      clock: options.clock,
      logger: options.logger,
      partitionCount: () => options.partitionCount(),
      newMachine: () => new ShareMachine(options),
      performEffect: ({ beforeOffset }, _shard, partition) =>
        options.prune(partition, beforeOffset),
    });
  }

  initialize(key: SharePartitionKey, initial: InitialShareState): Promise<ShareStateResult> {
    return this.#run(key, "creates", (context) => initializeState(context, key, initial));
  }

  read(key: SharePartitionKey, leaderEpoch: number): Promise<ShareStateResult<StoredShareState>> {
    return this.#run(key, "changes", (context) => readState(context, key, leaderEpoch));
  }

  write(key: SharePartitionKey, update: ShareStateUpdate): Promise<ShareStateResult> {
    this.writeCount += 1;
    return this.#run(key, "changes", (context) => writeState(context, key, update));
  }

  readSummary(key: SharePartitionKey): Promise<ShareStateResult<ShareStateSummary>> {
    return this.#run(key, "reads", (context) => readStateSummary(context, key));
  }

  delete(key: SharePartitionKey): Promise<ShareStateResult> {
    return this.#run(key, "changes", (context) => deleteState(context, key));
  }

  /** Deletes the state of all groups for deleted topics. */
  onTopicsDeleted(topicIds: ReadonlySet<string>): void {
    this.shards.runOnAll({
      run: (context) => deleteStatesWhere(context, ({ topicId }) => topicIds.has(topicId)),
      errorResponse: () => {},
      done: () => {},
    });
  }

  #run<Value>(
    key: SharePartitionKey,
    access: "creates" | "changes" | "reads",
    handler: (context: ShareContext) => ShareStateResult<Value>,
  ): Promise<ShareStateResult<Value>> {
    const id = shareCoordinatorKey(key);
    return new Promise((resolve) => {
      this.shards.run<ShareStateResult<Value>>(id, {
        run: (context, to) => context.step.reply(to, checkKey(context, key) ?? handler(context)),
        onlyWrites: access !== "reads",
        isAhead: ({ partitions }) => access === "changes" && !partitions.has(id),
        errorResponse: (error) => ({ error, message: null }) as ShareStateFailure,
        done: resolve,
      });
    });
  }
}
