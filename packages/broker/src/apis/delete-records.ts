// DeleteRecords, api key 21, versions 0-2.
//   v2  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeDeleteRecordsRequest,
  encodeDeleteRecordsResponse,
  type DeleteRecordsRequest,
  type DeleteRecordsRequestDeleteRecordsPartition as AskedPartition,
  type DeleteRecordsResponseDeleteRecordsPartitionResultDraft as PartitionResponse,
  type DeleteRecordsResponseDraft,
} from "@naru/protocol/messages/delete-records";
import { may } from "../security/access.ts";
import { inHandler } from "../security/needs.ts";
import type { Api, RequestContext } from "./api.ts";
import { findLeader, isInternalTopic } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "replicas" | "image">;

const UP_TO_HIGH_WATERMARK = -1;

/** Raises the log start offset of partitions. Consumers can no longer read records below it. */
export function deleteRecordsApi(
  broker: Broker,
): Api<DeleteRecordsRequest, DeleteRecordsResponseDraft> {
  return {
    key: 21,
    name: "DeleteRecords",
    minVersion: 0,
    maxVersion: 2,
    needs: [inHandler("DELETE", "TOPIC")],
    decode: decodeDeleteRecordsRequest,
    handle: (request, context) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((asked) => deleteFrom(broker, name, asked, context)),
      })),
    }),
    encode: encodeDeleteRecordsResponse,
  };
}

function deleteFrom(
  broker: Broker,
  topic: string,
  asked: AskedPartition,
  caller: RequestContext,
): PartitionResponse {
  if (!may(caller, "DELETE", "TOPIC", topic)) return failed(asked, "TOPIC_AUTHORIZATION_FAILED");
  if (isInternalTopic(topic)) return failed(asked, "INVALID_TOPIC_EXCEPTION");
  const found = findLeader(broker, { name: topic }, asked.partitionIndex);
  if (found.partition === undefined) return failed(asked, found.error);
  const { partition } = found;
  if (!partition.log.config.cleanupDelete) return failed(asked, "POLICY_VIOLATION");
  const offset = asked.offset === UP_TO_HIGH_WATERMARK ? partition.highWatermark : asked.offset;
  if (offset < 0 || offset > partition.highWatermark) return failed(asked, "OFFSET_OUT_OF_RANGE");
  const before = partition.log.logStartOffset;
  partition.log.raiseLogStartOffset(offset);
  const change = {
    name: `${topic}-${partition.index}`,
    before,
    after: partition.log.logStartOffset,
  };
  caller.guard.changed(caller, [{ what: "log start offset", ...change }]);
  return {
    partitionIndex: asked.partitionIndex,
    lowWatermark: partition.log.logStartOffset,
    errorCode: 0,
  };
}

function failed(asked: AskedPartition, error: ErrorName): PartitionResponse {
  return {
    partitionIndex: asked.partitionIndex,
    lowWatermark: -1,
    errorCode: codeOf(error),
  };
}
