import type { ErrorName } from "@naru/protocol";
import type { Partition } from "../partition/partition.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "clock" | "transactions" | "verificationSettings">;

/**
 * The transaction protocol that a client's request version supports (KIP-890). For new clients, the
 * broker adds partitions to the transaction. Older clients add them explicitly, and the broker only
 * verifies that. The oldest clients also do not support the TRANSACTION_ABORTABLE error.
 */
export type TransactionSupportedOperation = "verify" | "verify-abortable" | "add";

export interface TransactionalProducer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly operation: TransactionSupportedOperation;
  /** Whether the broker retries while the producer's previous transaction is still completing. */
  readonly retries: boolean;
}

export interface WrittenPartition {
  readonly partition: Partition;
  readonly baseSequence: number;
}

/** The result of verifying one partition. The guard, if there is one, is passed to the append. */
export interface Verification {
  readonly error: ErrorName;
  readonly guard: number | undefined;
}

const unverified: Verification = { error: "NONE", guard: undefined };

/**
 * Adds the written partitions to the producer's transaction, or verifies that they are part of it.
 * `done` receives one verification per write. It is called synchronously if all partitions are
 * already known to be in the transaction.
 */
export function addWrittenPartitions(
  broker: Broker,
  producer: TransactionalProducer,
  writes: readonly WrittenPartition[],
  done: (verifications: readonly Verification[]) => void,
): void {
  const { isEnabled, retryBackoffMs, retryMaxMs } = broker.verificationSettings();
  const isAdding = producer.operation === "add";
  if (!isAdding && !isEnabled) return done(writes.map(() => unverified));

  const { clock } = broker;
  const { transactionalId } = producer;
  const startMs = clock.monotonicMs();
  const mayRetry = (): boolean =>
    isAdding && producer.retries && clock.monotonicMs() - startMs < retryMaxMs;
  const attempt = (): void =>
    addOrVerify(broker, producer, writes, (verifications) => {
      const isPreviousCompleting = verifications.some(
        ({ error }) => error === "CONCURRENT_TRANSACTIONS",
      );
      if (isPreviousCompleting && mayRetry())
        retry(broker, { transactionalId, retryBackoffMs }, attempt);
      else done(isEnabled ? verifications : verifications.map(withoutGuard));
    });

  attempt();
}

/** Retries after the backoff, or as soon as the previous transaction completes. */
function retry(
  { clock, transactions }: Broker,
  wait: { readonly transactionalId: string; readonly retryBackoffMs: number },
  attempt: () => void,
): void {
  let cancel = (): void => {};
  const retryNow = (): void => {
    timer.cancel();
    cancel();
    attempt();
  };
  const timer = clock.schedule(wait.retryBackoffMs, retryNow);
  cancel = transactions.onceCompleted(wait.transactionalId, retryNow);
}

function addOrVerify(
  { transactions }: Broker,
  producer: TransactionalProducer,
  writes: readonly WrittenPartition[],
  done: (verifications: readonly Verification[]) => void,
): void {
  const { transactionalId, producerId, producerEpoch, operation } = producer;
  const verifications = writes.map((write) => beginVerification(producer, write));
  const unverifiedIndexes = verifications.flatMap(({ guard = 0 }, index) =>
    guard > 0 ? [index] : [],
  );
  if (unverifiedIndexes.length === 0) return done(verifications);

  const partitions = unverifiedIndexes.map((index) => {
    const { topic, index: partition } = writes[index]!.partition;
    return { topic, partition };
  });
  const verifyOnly = operation !== "add";

  transactions.addOrVerifyPartitions(
    { transactionalId, producerId, producerEpoch, partitions, verifyOnly },
    (errors) => {
      for (const [at, index] of unverifiedIndexes.entries()) {
        const error = errorInVersion(errors[at]!, operation);
        verifications[index] = { error, guard: verifications[index]!.guard };
      }
      done(verifications);
    },
  );
}

/** Starts a verification. The guard is 0 if the producer has an open transaction in the log. */
function beginVerification(
  producer: TransactionalProducer,
  { partition, baseSequence }: WrittenPartition,
): Verification {
  if (!partition.isLeader) return { error: "NOT_LEADER_OR_FOLLOWER", guard: undefined };
  const { producerId, producerEpoch, operation } = producer;
  const bumpsEpoch = operation === "add";
  const header = { producerId, producerEpoch, baseSequence, bumpsEpoch };
  const guard = partition.log.transactions.begin(header);
  return typeof guard === "number" ? { error: "NONE", guard } : { error: guard, guard: undefined };
}

function withoutGuard({ error }: Verification): Verification {
  return { error, guard: undefined };
}

function errorInVersion(error: ErrorName, operation: TransactionSupportedOperation): ErrorName {
  // Produce reports a fenced producer with the older error code.
  if (error === "PRODUCER_FENCED") return "INVALID_PRODUCER_EPOCH";
  if (error === "TRANSACTION_ABORTABLE" && operation === "verify") return "INVALID_TXN_STATE";
  return error;
}
