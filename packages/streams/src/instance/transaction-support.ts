import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { apis, isProtocolError, ProtocolError, TimeoutError } from "@naru/protocol";
import { isErrorNamed, messageOf } from "@naru/runtime";
import { codeOf } from "../streams-error.ts";
import { isRecoverable } from "./retries.ts";

const TRANSACTION_LOG = "__transaction_state";
const REPLICATION_FACTOR = "transaction.state.log.replication.factor";
const MIN_ISR = "transaction.state.log.min.isr";
/** Interval between checks of the transaction log. It lets the brokers of a new cluster start. */
const CHECK_INTERVAL_MS = 10_000;
/** The first Fetch version of Kafka 3.7, which limits the minimum ISR to the number of replicas. */
const LIMITED_MIN_ISR_FETCH_VERSION = 16;
const REQUIRED_APIS = [apis.TxnOffsetCommit, apis.EndTxn];

/** The end of each error about a cluster that cannot run the transactions of exactly-once. */
export const AT_LEAST_ONCE_ADVICE = 'or set processingGuarantee: "at_least_once".';

/**
 * Waits until an instance's first transactional producer is open. If the cluster cannot run its
 * transactions, throws an error that names the cause and the fix.
 */
export async function checkTransactionSupport(
  kafka: Kafka,
  transactionalId: string,
  opening: Promise<void>,
): Promise<void> {
  const done = new AbortController();
  try {
    await Promise.race([
      opening.catch((error: unknown) => Promise.reject(explained(error, transactionalId))),
      watchTransactionLog(kafka, done.signal),
    ]);
  } finally {
    done.abort();
  }

  const cluster = clusterBehind(kafka);
  const key = { type: "transactional id", id: transactionalId } as const;
  const { versions } = await cluster.coordinators.with(key, async ({ nodeId }) =>
    cluster.connection(nodeId),
  );
  const missing = REQUIRED_APIS.find((api) => !versions.has(api.key));
  if (missing === undefined) return;
  const error = new ProtocolError("UNSUPPORTED_VERSION", `${missing.name} is not supported.`);
  throw explained(error, transactionalId);
}

function explained(failure: unknown, transactionalId: string): Error {
  // A TransactionError adds advice for the owner of a producer.
  const error = isErrorNamed(failure, "TransactionError") ? failure.cause : failure;
  const withFix = (fix: string): string =>
    `Exactly-once processing cannot start: ${messageOf(error)} ${fix}, ${AT_LEAST_ONCE_ADVICE}`;

  if (codeOf(error) === "TIMED_OUT")
    return new TimeoutError(withFix("Check the transaction coordinator"), { cause: error });
  if (!isProtocolError(error) || isRecoverable(failure) || /SASL|AUTHENTICATION/.test(error.code))
    return failure as Error;

  const fixes: Partial<Record<typeof error.code, string>> = {
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED:
      "Allow WRITE on the transactional IDs that start with the applicationId, such as " +
      transactionalId,
    INVALID_TRANSACTION_TIMEOUT:
      "Set producer.transactionTimeoutMs to at most the brokers' transaction.max.timeout.ms",
  };
  const fix = fixes[error.code] ?? "Use a cluster that supports transactions";
  return new ProtocolError(error.code, withFix(fix), { cause: error });
}

/**
 * Rejects if the brokers' configuration prevents writes to the transaction log. A producer cannot
 * distinguish that from an outage, because both cause COORDINATOR_NOT_AVAILABLE.
 */
async function watchTransactionLog(kafka: Kafka, signal: AbortSignal): Promise<void> {
  for (;;) {
    await kafka.runtime.clock.after(CHECK_INTERVAL_MS, signal);
    if (signal.aborted) return;
    // The check needs ACLs that the application may not have.
    const problem = await transactionLogProblem(kafka, signal).catch(() => undefined);
    if (problem === undefined) continue;

    throw new ProtocolError(
      "INVALID_REPLICATION_FACTOR",
      `Exactly-once processing cannot start: ${problem}, ${AT_LEAST_ONCE_ADVICE}`,
    );
  }
}

async function transactionLogProblem(
  kafka: Kafka,
  signal: AbortSignal,
): Promise<string | undefined> {
  const cluster = clusterBehind(kafka);
  const { brokers, topics } = await cluster.refresh([TRANSACTION_LOG], {
    allowAutoTopicCreation: false,
  });
  const nodeId = brokers.keys().next().value!;
  const [config] = await kafka
    .admin()
    .describeConfigs([{ type: "broker", name: String(nodeId) }], { signal });
  const valueOf = (key: string): number => Number(config!.entries.get(key)?.value);

  const log = topics.get(TRANSACTION_LOG)!;
  if (log.error === "UNKNOWN_TOPIC_OR_PARTITION" && valueOf(REPLICATION_FACTOR) > brokers.size) {
    return (
      `the transaction log cannot be created, because ${REPLICATION_FACTOR} is ` +
      `${valueOf(REPLICATION_FACTOR)} and the number of brokers is ${brokers.size}. Start more ` +
      `brokers, lower that setting and ${MIN_ISR} on the brokers`
    );
  }

  const replicaCount = log.partitions[0]?.replicas.length ?? Infinity;
  const { versions } = await cluster.connection(nodeId);
  const limitsMinIsr = versions.get(apis.Fetch.key)!.max >= LIMITED_MIN_ISR_FETCH_VERSION;
  if (limitsMinIsr || !(valueOf(MIN_ISR) > replicaCount)) return undefined;
  return (
    `the transaction log rejects writes, because ${MIN_ISR} is ${valueOf(MIN_ISR)} and its ` +
    `replication factor is ${replicaCount}. Lower min.insync.replicas of topic ${TRANSACTION_LOG}`
  );
}
