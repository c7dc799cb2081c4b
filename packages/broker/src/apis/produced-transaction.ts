import { BATCH_HEADER_BYTES, RecordBatch, type ApiError, type ErrorName } from "@naru/protocol";
import type { ProduceRequest } from "@naru/protocol/messages/produce";
import { may, type Caller } from "../security/access.ts";
import type { TransactionSupportedOperation } from "./add-written-partitions.ts";

const MAGIC_AT = 16;
const CURRENT_MAGIC = 2;
const ADDS_SINCE_VERSION = 12;
const KNOWS_ABORTABLE_SINCE_VERSION = 11;

/** The producer in whose transaction a request writes. */
export interface ProducedTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const NOT_ALLOWED: ApiError = {
  error: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  message: null,
};

/**
 * The transaction of a Produce request; undefined outside a transaction, or why the request is
 * refused.
 */
export function transactionOf(
  request: ProduceRequest,
  caller: Caller,
): ProducedTransaction | ApiError | undefined {
  let found: ProducedTransaction | undefined;
  for (const { partitionData } of request.topicData) {
    for (const { records } of partitionData) {
      if (records === null || !isTransactional(records)) continue;
      // The flag of the batch decides, so that leaving the id out does not avoid the check.
      if (!mayUse(request, caller)) return NOT_ALLOWED;
      if (!isInTransaction(records)) continue;
      const { producerId, producerEpoch } = RecordBatch.at(records);
      if (found === undefined) found = { producerId, producerEpoch };
      else if (found.producerId !== producerId || found.producerEpoch !== producerEpoch) {
        const message = "Transactional records contained more than one producer ID";
        return { error: "INVALID_PRODUCER_ID_MAPPING", message };
      }
    }
  }
  return found;
}

function mayUse({ transactionalId }: ProduceRequest, caller: Caller): boolean {
  return transactionalId !== null && may(caller, "WRITE", "TRANSACTIONAL_ID", transactionalId);
}

/** Like Kafka, a batch without a producer id is in no transaction, whatever its header says. */
export function isInTransaction(records: Uint8Array): boolean {
  return isTransactional(records) && RecordBatch.at(records).hasProducerId;
}

/** In older formats the bytes at these positions mean something else. */
function isTransactional(records: Uint8Array): boolean {
  const hasHeader = records.length >= BATCH_HEADER_BYTES && records[MAGIC_AT] === CURRENT_MAGIC;
  return hasHeader && RecordBatch.at(records).isTransactional;
}

/** What the broker does for a client of this version of Produce. */
export function supportedOperationOf(apiVersion: number): TransactionSupportedOperation {
  if (apiVersion >= ADDS_SINCE_VERSION) return "add";
  return apiVersion >= KNOWS_ABORTABLE_SINCE_VERSION ? "verify-abortable" : "verify";
}

/** The error that a producer gets when its partition could not be added or verified. */
export function verificationError(
  error: ErrorName,
  operation: TransactionSupportedOperation,
): ApiError {
  switch (error) {
    case "INVALID_TXN_STATE":
      return { error, message: "Partition was not added to the transaction" };
    case "CONCURRENT_TRANSACTIONS":
      return operation === "add" ? { error, message: null } : sendAgain(error);
    case "NETWORK_EXCEPTION":
    case "COORDINATOR_LOAD_IN_PROGRESS":
    case "COORDINATOR_NOT_AVAILABLE":
    case "NOT_COORDINATOR":
      return sendAgain(error);
    default:
      return { error, message: null };
  }
}

/** Old producers do not expect these errors from Produce. All of them retry after this one. */
function sendAgain(underlying: ErrorName): ApiError {
  const message =
    "Unable to verify the partition has been added to the transaction. " +
    `Underlying error: ${underlying}`;
  return { error: "NOT_ENOUGH_REPLICAS", message };
}
