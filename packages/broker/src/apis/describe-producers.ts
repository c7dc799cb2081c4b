// DescribeProducers, api key 61, version 0 (KIP-664).
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeDescribeProducersRequest,
  encodeDescribeProducersResponse,
  type DescribeProducersRequest,
  type DescribeProducersResponseDraft,
  type DescribeProducersResponsePartitionResponseDraft as PartitionResponse,
} from "@naru/protocol/messages/describe-producers";
import { invalidTopicName } from "../controller/topic-names.ts";
import { authorizationErrors, isAuthorized, type Caller } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { findLeader } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "replicas" | "image">;

/** Lists the idempotent and transactional producers of a partition, each with its last sequence. */
export function describeProducersApi(
  broker: Broker,
): Api<DescribeProducersRequest, DescribeProducersResponseDraft> {
  return {
    key: 61,
    name: "DescribeProducers",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [checkedInHandler("READ", "TOPIC")],
    decode: decodeDescribeProducersRequest,
    handle: (request, context) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: describeTopic(broker, name, partitionIndexes, context),
      })),
    }),
    encode: encodeDescribeProducersResponse,
  };
}

/**
 * Kafka sends a message for an unknown topic, and none for an unknown partition of a known topic.
 */
function describeTopic(
  broker: Broker,
  topic: string,
  partitionIndexes: readonly number[],
  caller: Caller,
): PartitionResponse[] {
  const nameError = invalidTopicName(topic);
  if (nameError !== undefined) {
    const failure = { error: "INVALID_TOPIC_EXCEPTION", message: nameError } as const;
    return partitionIndexes.map((index) => partitionError(index, failure));
  }
  if (!isAuthorized(caller, "READ", "TOPIC", topic)) {
    return partitionIndexes.map((index) => partitionError(index, authorizationErrors.TOPIC));
  }
  if (broker.image().topics.byName(topic) === undefined) {
    const message = "This server does not host this topic-partition.";
    const failure = { error: "UNKNOWN_TOPIC_OR_PARTITION", message } as const;
    return partitionIndexes.map((index) => partitionError(index, failure));
  }

  return partitionIndexes.map((index) => describeOne(broker, topic, index));
}

function describeOne(broker: Broker, topic: string, partitionIndex: number): PartitionResponse {
  const found = findLeader(broker, { name: topic }, partitionIndex);
  if (found.partition === undefined) {
    return partitionError(partitionIndex, { error: found.error, message: null });
  }
  return {
    partitionIndex,
    errorCode: 0,
    errorMessage: null,
    activeProducers: found.partition.log.producers().map((producer) => ({
      producerId: producer.producerId,
      producerEpoch: producer.producerEpoch,
      lastSequence: producer.lastSequence,
      lastTimestamp: producer.lastTimestamp,
      coordinatorEpoch: producer.coordinatorEpoch,
      currentTxnStartOffset: producer.currentTxnStartOffset,
    })),
  };
}

function partitionError(
  partitionIndex: number,
  { error, message }: { readonly error: ErrorName; readonly message: string | null },
): PartitionResponse {
  return { partitionIndex, errorCode: codeOf(error), errorMessage: message, activeProducers: [] };
}
