import { BATCH_HEADER_BYTES, RecordBatch, type ApiError, type ErrorName } from "@naru/protocol";
import type { ProduceRequest } from "@naru/protocol/messages/produce";
import { isAuthorized, type Caller } from "../security/access.ts";
import type { TransactionSupportedOperation } from "./add-written-partitions.ts";

const MAGIC_AT = 16;
const CURRENT_MAGIC = 2;
const IMPLICIT_ADD_SINCE_VERSION = 12;
const ABORTABLE_ERROR_SINCE_VERSION = 11;

/** The producer id and epoch of a transactional Produce request. */
export interface ProducedTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
}

const NOT_ALLOWED: ApiError = {
  error: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  message: null,
};

/**
 * Returns the transaction of a Produce request, undefined if it is not transactional, or an error
 * if the request is rejected.
 */
export function transactionOf(
  request: ProduceRequest,
  caller: Caller,
): ProducedTransaction | ApiError | undefined {
  let found: ProducedTransaction | undefined;
  for (const { partitionData } of request.topicData) {
    for (const { records } of partitionData) {
      if (records === null || !isTransactional(records)) continue;
      // Authorize based on the batch's flag, so that omitting the transactional id is no bypass.
      if (!mayUseTransactionalId(request, caller)) return NOT_ALLOWED;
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

function mayUseTransactionalId({ transactionalId }: ProduceRequest, caller: Caller): boolean {
  return (
    transactionalId !== null && isAuthorized(caller, "WRITE", "TRANSACTIONAL_ID", transactionalId)
  );
}

/** As in Kafka, a batch without a producer id is non-transactional, even if its flag is set. */
export function isInTransaction(records: Uint8Array): boolean {
  return isTransactional(records) && RecordBatch.at(records).hasProducerId;
}

/** Checks the magic byte first, because older message formats have a different layout. */
function isTransactional(records: Uint8Array): boolean {
  const hasHeader = records.length >= BATCH_HEADER_BYTES && records[MAGIC_AT] === CURRENT_MAGIC;
  return hasHeader && RecordBatch.at(records).isTransactional;
}

/** Returns the transaction protocol that a Produce version supports. */
export function supportedOperationOf(apiVersion: number): TransactionSupportedOperation {
  if (apiVersion >= IMPLICIT_ADD_SINCE_VERSION) return "add";
  return apiVersion >= ABORTABLE_ERROR_SINCE_VERSION ? "verify-abortable" : "verify";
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
      return operation === "add" ? { error, message: null } : asRetriable(error);
    case "NETWORK_EXCEPTION":
    case "COORDINATOR_LOAD_IN_PROGRESS":
    case "COORDINATOR_NOT_AVAILABLE":
    case "NOT_COORDINATOR":
      return asRetriable(error);
    default:
      return { error, message: null };
  }
}

/** Maps errors that old producers do not expect from Produce to one that all producers retry. */
function asRetriable(underlying: ErrorName): ApiError {
  const message =
    "Unable to verify the partition has been added to the transaction. " +
    `Underlying error: ${underlying}`;
  return { error: "NOT_ENOUGH_REPLICAS", message };
}
