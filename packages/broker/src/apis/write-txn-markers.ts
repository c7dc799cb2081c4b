// WriteTxnMarkers, api key 27, versions 1-2.
//   v1  flexible versions
//   v2  transactionVersion: whether the markers raise the producer's epoch (KIP-890)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeWriteTxnMarkersRequest,
  encodeWriteTxnMarkersResponse,
  type WriteTxnMarkersRequest,
  type WriteTxnMarkersRequestWritableTxnMarker as RequestedMarker,
  type WriteTxnMarkersResponseDraft,
} from "@naru/protocol/messages/write-txn-markers";
import type { EndMarker } from "../coordinator/runtime/coordinator-log.ts";
import type { TopicPartition } from "../coordinator/transaction/partition-set.ts";
import type { MarkerWriter } from "../coordinator/transaction/transaction-coordinator.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import { isAuthorized } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { EventualResponse, Api, RequestContext } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/**
 * Writes transaction markers to partitions that this broker leads. Sent by transaction
 * coordinators, and by operators who abort a hanging transaction.
 */
export function writeTxnMarkersApi(
  broker: Pick<ApiBroker, "markers">,
): Api<WriteTxnMarkersRequest, WriteTxnMarkersResponseDraft> {
  return {
    key: 27,
    name: "WriteTxnMarkers",
    minVersion: 1,
    maxVersion: 2,
    requiredAcls: [checkedInHandler("CLUSTER_ACTION", "CLUSTER", "or ALTER")],
    decode: decodeWriteTxnMarkersRequest,
    handle: (request, context) => {
      const isAllowed =
        context.access.allows("ALTER", "CLUSTER", CLUSTER_NAME) ||
        isAuthorized(context, "CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME);
      if (!isAllowed) return errorResponse(request, "CLUSTER_AUTHORIZATION_FAILED");

      const hasInvalidProducer = request.markers.some(
        (marker) => marker.producerId < 0 || marker.producerEpoch < 0,
      );
      return hasInvalidProducer
        ? errorResponse(request, "UNKNOWN_SERVER_ERROR")
        : new MarkersCall(request).start(broker.markers, context);
    },
    encode: encodeWriteTxnMarkersResponse,
    errorResponse,
  };
}

function errorResponse(
  request: WriteTxnMarkersRequest,
  error: ErrorName,
): WriteTxnMarkersResponseDraft {
  const call = new MarkersCall(request);
  for (const { marker, partitions } of call.requested) {
    for (const partition of partitions) call.setResult(marker.producerId, partition, error);
  }
  return call.response();
}

type ErrorCodes = Map<string, Map<number, number>>;

/** A WriteTxnMarkers request in progress. As in Kafka, a repeated producer id gets one result. */
class MarkersCall {
  readonly requested: readonly { marker: EndMarker; partitions: readonly TopicPartition[] }[];
  readonly #codes = new Map<number, ErrorCodes>();
  #pendingCount = 1;

  constructor({ markers }: WriteTxnMarkersRequest) {
    this.requested = markers.map((marker) => ({
      marker: endMarkerOf(marker),
      partitions: marker.topics.flatMap(({ name: topic, partitionIndexes }) =>
        partitionIndexes.map((partition) => ({ topic, partition })),
      ),
    }));
  }

  start(
    writer: MarkerWriter,
    caller: RequestContext,
  ): EventualResponse<WriteTxnMarkersResponseDraft> {
    const deferredResponse = new DeferredResponse<WriteTxnMarkersResponseDraft>();
    const completeOne = (): void => {
      this.#pendingCount -= 1;
      if (this.#pendingCount === 0) deferredResponse.resolve(this.response());
    };
    // Insert placeholders first, so that the response keeps the order of the request.
    for (const { marker, partitions } of this.requested) {
      for (const each of partitions) this.setResult(marker.producerId, each, "NONE");
    }

    for (const { marker, partitions } of this.requested) {
      for (const partition of partitions) {
        this.#pendingCount += 1;
        writer.write(marker, partition, (error) => {
          this.setResult(marker.producerId, partition, error);
          if (error === "NONE") auditAbort(caller, marker, partition);
          completeOne();
        });
      }
    }

    completeOne();
    return deferredResponse;
  }

  setResult(producerId: number, { topic, partition }: TopicPartition, error: ErrorName): void {
    const topics: ErrorCodes = this.#codes.get(producerId) ?? new Map();
    this.#codes.set(producerId, topics);
    const partitions = topics.get(topic) ?? new Map<number, number>();
    topics.set(topic, partitions.set(partition, codeOf(error)));
  }

  response(): WriteTxnMarkersResponseDraft {
    return {
      markers: Array.from(this.#codes, ([producerId, topics]) => ({
        producerId,
        topics: Array.from(topics, ([name, partitions]) => ({
          name,
          partitions: Array.from(partitions, ([partitionIndex, errorCode]) => ({
            partitionIndex,
            errorCode,
          })),
        })),
      })),
    };
  }
}

/** Audits aborts with transaction version 0, which admin clients and pre-KIP-890 producers use. */
function auditAbort(
  caller: RequestContext,
  marker: EndMarker,
  topicPartition: TopicPartition,
): void {
  if (marker.outcome !== "ABORT" || marker.transactionVersion !== 0) return;
  const name = `${topicPartition.topic}-${topicPartition.partition} producer ${marker.producerId}`;
  caller.guard.auditChanges(caller, [
    { what: "transaction", name, before: "open", after: "aborted" },
  ]);
}

function endMarkerOf(requestedMarker: RequestedMarker): EndMarker {
  return {
    producerId: requestedMarker.producerId,
    producerEpoch: requestedMarker.producerEpoch,
    coordinatorEpoch: requestedMarker.coordinatorEpoch,
    outcome: requestedMarker.transactionResult ? "COMMIT" : "ABORT",
    transactionVersion: requestedMarker.transactionVersion,
  };
}
