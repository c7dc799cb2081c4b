// AddOffsetsToTxn, api key 25, versions 0-4.
//   v2  PRODUCER_FENCED
//   v3  flexible versions
//   v4  TRANSACTION_ABORTABLE
import { codeOf, coordinatorPartition, type ErrorName } from "@naru/protocol";
import {
  decodeAddOffsetsToTxnRequest,
  encodeAddOffsetsToTxnResponse,
  type AddOffsetsToTxnRequest,
  type AddOffsetsToTxnResponseDraft,
} from "@naru/protocol/messages/add-offsets-to-txn";
import { addPartitions } from "../coordinator/transaction/add-partitions.ts";
import { isProducerAhead } from "../coordinator/transaction/is-ahead.ts";
import { OFFSETS_TOPIC } from "../metadata/internal-topics.ts";
import type { DeferredResponse } from "../network/deferred-response.ts";
import { onGroup, onTransactionalId } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendTransactionRequest, mapFencedError } from "./transaction-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "transactions" | "config">;

const PRODUCER_FENCED_SINCE_VERSION = 2;

/** Adds the `__consumer_offsets` partition of a group to a transaction. */
export function addOffsetsToTxnApi(
  broker: Broker,
): Api<AddOffsetsToTxnRequest, AddOffsetsToTxnResponseDraft> {
  return {
    key: 25,
    name: "AddOffsetsToTxn",
    minVersion: 0,
    maxVersion: 4,
    requiredAcls: [onTransactionalId("WRITE"), onGroup("READ")],
    decode: decodeAddOffsetsToTxnRequest,
    handle: (request, { apiVersion }) => handleAddOffsetsToTxn(broker, request, apiVersion),
    encode: encodeAddOffsetsToTxnResponse,
    errorResponse: (_request, error) => response(error),
  };
}

function handleAddOffsetsToTxn(
  broker: Broker,
  { transactionalId, producerId, producerEpoch, groupId }: AddOffsetsToTxnRequest,
  apiVersion: number,
): AddOffsetsToTxnResponseDraft | DeferredResponse<AddOffsetsToTxnResponseDraft> {
  if (transactionalId === "") return response("INVALID_REQUEST");

  // The offsets topic may not exist yet. It is created by the first FindCoordinator for a group.
  const partition =
    broker.groups.shards.partitionFor(groupId) ??
    coordinatorPartition(groupId, broker.config().offsetsTopicNumPartitions);
  const call = {
    transactionalId,
    producerId,
    producerEpoch,
    partitions: [{ topic: OFFSETS_TOPIC, partition }],
    clientTransactionVersion: 0,
  };

  return sendTransactionRequest<AddOffsetsToTxnResponseDraft>(broker, transactionalId, {
    run: (context, replyTo) => {
      const error = addPartitions(context, call);
      context.step.reply(
        replyTo,
        response(mapFencedError(error, apiVersion >= PRODUCER_FENCED_SINCE_VERSION)),
      );
    },
    isAhead: (state) => isProducerAhead(state, call),
    errorResponse: response,
  });
}

function response(error: ErrorName): AddOffsetsToTxnResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error) };
}
