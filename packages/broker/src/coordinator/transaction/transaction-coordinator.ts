import type { ErrorName } from "@naru/protocol";
import type { Clock, Logger } from "@naru/runtime";
import { TRANSACTION_TOPIC } from "../../metadata/internal-topics.ts";
import type { EndMarker } from "../runtime/coordinator-log.ts";
import type { Shard, ShardRequest } from "../runtime/shard.ts";
import { Shards } from "../runtime/shards.ts";
import { addOrVerifyPartitions, type AddOrVerifyRequest } from "./add-partitions.ts";
import { completeIfMarkersWritten, handleMarkerResult } from "./complete-transaction.ts";
import { isProducerAhead } from "./is-ahead.ts";
import type { TopicPartition } from "./partition-set.ts";
import { TransactionMachine } from "./transaction-machine.ts";
import type { TransactionRecord } from "./transaction-record.ts";
import type { TransactionShardOptions, TransactionShardState } from "./transaction-shard-state.ts";
import { isPrepared } from "./transaction-state.ts";
import type { SendMarkers, TransactionContext, TransactionTimer } from "./transaction-step.ts";

type TransactionShard = Shard<
  TransactionShardState,
  TransactionRecord,
  TransactionTimer,
  SendMarkers
>;

/** A request to the shard of one transactional id. */
export type TransactionRequest<Response> = ShardRequest<
  TransactionShardState,
  TransactionRecord,
  TransactionTimer,
  Response,
  SendMarkers
>;

/** Writes end markers into the partitions of a transaction that was committed or aborted. */
export interface MarkerWriter {
  /** Writes one marker. `done` is called once, when it is durable and applied, or rejected. */
  write(marker: EndMarker, partition: TopicPartition, done: (error: ErrorName) => void): void;
}

export interface TransactionCoordinatorOptions extends TransactionShardOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly markers: MarkerWriter;
  /** Called with an exception that has no caller to catch it. The broker must then stop. */
  readonly onFailure: (error: unknown) => void;
  /** Returns the partition count of `__transaction_state`, or undefined if it does not exist. */
  partitionCount(): number | undefined;
  /** Starts creating `__transaction_state`. */
  readonly createTopic?: () => void;
  partitionExists(partition: TopicPartition): boolean;
  /** Sends the request to the transaction's coordinator if that is on another broker. */
  forwardToCoordinator?(
    coordinatorPartition: number,
    request: AddOrVerifyRequest,
  ): Promise<readonly ErrorName[]>;
}

/** The transaction coordinator of this broker. */
export class TransactionCoordinator {
  readonly shards: Shards<TransactionShardState, TransactionRecord, TransactionTimer, SendMarkers>;
  readonly #options: TransactionCoordinatorOptions;
  /** Callbacks that wait for the end of a transaction, by transactional id. */
  readonly #completionCallbacks = new Map<string, Set<() => void>>();

  constructor(options: TransactionCoordinatorOptions) {
    const { clock, logger } = options;
    this.#options = options;
    this.shards = new Shards({
      topic: TRANSACTION_TOPIC,
      clock,
      logger,
      partitionCount: () => options.partitionCount(),
      newMachine: (leaderEpoch) => new TransactionMachine(leaderEpoch, options),
      performEffect: (request, shard) => this.#sendMarkers(shard, request),
    });
  }

  /**
   * Adds partitions to a transaction or verifies them, like AddPartitionsToTxn v4+ between brokers
   * (KIP-890). A partition leader calls this before it appends a transactional batch. `done`
   * receives one error per partition.
   */
  addOrVerifyPartitions(
    request: AddOrVerifyRequest,
    done: (errors: readonly ErrorName[]) => void,
  ): void {
    const errorResponse = (error: ErrorName): ErrorName[] => request.partitions.map(() => error);
    const { transactionalId } = request;
    if (transactionalId === "") return done(errorResponse("INVALID_REQUEST"));
    const partition = this.shards.partitionFor(transactionalId);
    if (partition === undefined) {
      // A producer that outlived the cluster's data retries without sending FindCoordinator.
      // Its id cannot be rejected here, because this broker's metadata may only be lagging.
      this.#options.createTopic?.();
      return done(errorResponse("COORDINATOR_NOT_AVAILABLE"));
    }

    if (
      this.shards.at(partition) === undefined &&
      this.#options.forwardToCoordinator !== undefined
    ) {
      this.#options
        .forwardToCoordinator(partition, request)
        .then(done)
        .catch(this.#options.onFailure);
      return;
    }
    this.shards.run<readonly ErrorName[]>(transactionalId, {
      run: (context, to) => context.step.reply(to, addOrVerifyPartitions(context, request)),
      isAhead: (state) => isProducerAhead(state, request),
      errorResponse,
      done,
    });
  }

  /**
   * Calls back once the transaction is no longer in a prepare state. Never calls back if this
   * broker is not its coordinator. Returns a function that cancels the callback.
   */
  onceCompleted(transactionalId: string, callback: () => void): () => void {
    if (this.#hasEnded(transactionalId)) {
      callback();
      return () => {};
    }
    const waiting = this.#completionCallbacks.get(transactionalId) ?? new Set();
    this.#completionCallbacks.set(transactionalId, waiting.add(callback));
    return () => {
      waiting.delete(callback);
      const isLast =
        waiting.size === 0 && this.#completionCallbacks.get(transactionalId) === waiting;
      if (isLast) this.#completionCallbacks.delete(transactionalId);
    };
  }

  #hasEnded(transactionalId: string): boolean {
    const shard = this.shards.at(this.shards.partitionFor(transactionalId));
    const metadata = shard?.machine?.state.transactions.get(transactionalId);
    return metadata !== undefined && !isPrepared(metadata.state);
  }

  #notifyEnded(transactionalId: string): void {
    const waiting = this.#completionCallbacks.get(transactionalId);
    if (waiting === undefined || !this.#hasEnded(transactionalId)) return;
    this.#completionCallbacks.delete(transactionalId);
    for (const callback of waiting) callback();
  }

  #sendMarkers(
    shard: TransactionShard,
    { transactionalId, marker, partitions }: SendMarkers,
  ): void {
    const runInShard = (handler: (context: TransactionContext) => void): void => {
      shard.run<void>({
        run: (context, to) => {
          handler(context);
          context.step.reply(to, undefined);
        },
        // The shard resends all markers after its next load.
        errorResponse: () => {},
        done: () => {},
      });
      this.#notifyEnded(transactionalId);
    };

    if (partitions.length === 0) {
      runInShard((context) => completeIfMarkersWritten(context, transactionalId));
    }
    for (const partition of partitions) {
      const handleResult = (outcome: ErrorName | "GONE"): void =>
        runInShard((context) =>
          handleMarkerResult(context, { transactionalId, marker, partition, outcome }),
        );
      if (!this.#options.partitionExists(partition)) handleResult("GONE");
      else this.#options.markers.write(marker, partition, handleResult);
    }
  }
}
