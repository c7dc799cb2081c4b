import type { ErrorName } from "@naru/protocol";
import type { ReplyTo } from "../runtime/step.ts";
import { abortOngoing } from "./abort-ongoing.ts";
import { noPartitions } from "./partition-set.ts";
import {
  identityOf,
  resultWithoutId,
  EPOCH_MAX,
  isEpochExhausted,
  newTransaction,
  NO_EPOCH,
  NO_TIMESTAMP,
  transition,
  type ProducerIdentity,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import type { TransactionShardState } from "./transaction-shard-state.ts";
import { isPrepared } from "./transaction-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

export interface InitProducerIdCall {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  /**
   * The current id and epoch of a producer that is recovering from an error (KIP-360). Undefined
   * for a new producer.
   */
  readonly expected: { readonly producerId: number; readonly producerEpoch: number } | undefined;
  readonly to: ReplyTo<ProducerIdentity>;
}

/**
 * Handles InitProducerId for a transactional producer. Returns its producer id and a new epoch,
 * which fences the previous producer.
 */
export function initProducerId(context: TransactionContext, call: InitProducerIdCall): void {
  const { state, step } = context;
  const { transactionalId } = call;
  const metadata = state.transactions.get(transactionalId) ?? newTransactionMetadata(state, call);
  const next =
    metadata === undefined
      ? "COORDINATOR_LOAD_IN_PROGRESS"
      : initializeProducer(context, metadata, call);
  if (typeof next === "string") {
    step.reply(call.to, resultWithoutId(next));
  } else {
    step.write({ transactionalId, metadata: next });
    step.reply(call.to, identityOf(next));
  }
}

function newTransactionMetadata(
  state: TransactionShardState,
  { timeoutMs }: InitProducerIdCall,
): TransactionMetadata | undefined {
  const producerId = state.newProducerId();
  return producerId === undefined ? undefined : newTransaction(producerId, timeoutMs);
}

function initializeProducer(
  context: TransactionContext,
  metadata: TransactionMetadata,
  call: InitProducerIdCall,
): TransactionMetadata | ErrorName {
  const { state, step } = context;
  const { transactionalId, expected } = call;
  if (isPrepared(metadata.state)) return "CONCURRENT_TRANSACTIONS";
  if (!isLastProducer(metadata, expected)) return "PRODUCER_FENCED";

  if (metadata.state === "Ongoing") {
    // The client retries after the abort, and then gets the next epoch.
    const error = abortOngoing(context, transactionalId);
    return error === "NONE" ? "CONCURRENT_TRANSACTIONS" : error;
  }

  const identity = nextIdentity(state, metadata, expected);
  if (typeof identity === "string") return identity;
  return transition(metadata, "Empty", {
    ...identity,
    timeoutMs: call.timeoutMs,
    partitions: noPartitions,
    startMs: NO_TIMESTAMP,
    lastUpdateMs: step.nowMs,
  });
}

/**
 * Returns whether `expected` can be the latest producer of this transactional id. The previous
 * producer id is accepted if its epochs were exhausted, because the response with the new id may
 * have been lost.
 */
function isLastProducer(
  metadata: TransactionMetadata,
  expected: InitProducerIdCall["expected"],
): boolean {
  if (expected === undefined || metadata.producerEpoch === NO_EPOCH) return true;
  if (expected.producerId === metadata.producerId) return true;
  const wasExhausted = expected.producerEpoch >= EPOCH_MAX - 1;
  return expected.producerId === metadata.previousProducerId && wasExhausted;
}

type Identity = Pick<TransactionMetadata, "producerEpoch" | "lastProducerEpoch"> & {
  readonly producerId?: number;
};

function nextIdentity(
  state: TransactionShardState,
  metadata: TransactionMetadata,
  expected: InitProducerIdCall["expected"],
): Identity | ErrorName {
  const { producerEpoch, lastProducerEpoch } = metadata;
  const expectedEpoch = expected?.producerEpoch;
  const isCurrentEpoch = expectedEpoch === undefined || expectedEpoch === producerEpoch;

  if (isEpochExhausted(metadata)) {
    // Matches a bug in Kafka: a retry of the request that reached the last epoch fails.
    if (!isCurrentEpoch) return "UNKNOWN_SERVER_ERROR";
    const producerId = state.newProducerId();
    if (producerId === undefined) return "COORDINATOR_LOAD_IN_PROGRESS";
    const last = expected === undefined ? NO_EPOCH : producerEpoch;
    return { producerId, producerEpoch: 0, lastProducerEpoch: last };
  }

  if (expectedEpoch === undefined) {
    return { producerEpoch: producerEpoch + 1, lastProducerEpoch: NO_EPOCH };
  }
  if (producerEpoch === NO_EPOCH || isCurrentEpoch) {
    return { producerEpoch: producerEpoch + 1, lastProducerEpoch: producerEpoch };
  }
  // The request is a retry, because the response with the current epoch was lost.
  if (expectedEpoch === lastProducerEpoch) return { producerEpoch, lastProducerEpoch };
  return "PRODUCER_FENCED";
}
