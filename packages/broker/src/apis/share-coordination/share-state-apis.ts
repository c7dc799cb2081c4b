// The share coordinator's APIs, which only brokers send (KIP-932).
//   InitializeShareGroupState, api key 83, version 0
//   ReadShareGroupState, api key 84, version 0
//   WriteShareGroupState, api key 85, versions 0-1
//   DeleteShareGroupState, api key 86, version 0
//   ReadShareGroupStateSummary, api key 87, versions 0-1
// Version 1 adds deliveryCompleteCount, from which lag is computed (KIP-1226).
import { codeOf, type ErrorName, type Reader, type Writer } from "@naru/protocol";
import {
  decodeInitializeShareGroupStateRequest,
  encodeInitializeShareGroupStateResponse,
} from "@naru/protocol/messages/initialize-share-group-state";
import {
  decodeReadShareGroupStateRequest,
  encodeReadShareGroupStateResponse,
} from "@naru/protocol/messages/read-share-group-state";
import {
  decodeWriteShareGroupStateRequest,
  encodeWriteShareGroupStateResponse,
} from "@naru/protocol/messages/write-share-group-state";
import {
  decodeDeleteShareGroupStateRequest,
  encodeDeleteShareGroupStateResponse,
} from "@naru/protocol/messages/delete-share-group-state";
import {
  decodeReadShareGroupStateSummaryRequest,
  encodeReadShareGroupStateSummaryResponse,
} from "@naru/protocol/messages/read-share-group-state-summary";
import type {
  ShareStateRequest,
  ShareStateResponse,
} from "../../coordinator/share/share-state-messages.ts";
import type {
  SharePartitionKey,
  ShareStateResult,
  ShareStateSummary,
  StoredShareState,
} from "../../coordinator/share/share-state-persister.ts";
import { onCluster } from "../../security/required-acls.ts";
import type { ApiBroker } from "../api-broker.ts";
import type { AnyApi, Api } from "../api.ts";

interface Definition<Fields, Value> extends Pick<AnyApi, "key" | "name" | "maxVersion"> {
  readonly decode: (reader: Reader, version: number) => ShareStateRequest<Fields>;
  readonly encode: (
    writer: Writer,
    response: ShareStateResponse<NoInfer<Value>>,
    version: number,
  ) => void;
  /** Default response fields for a failed partition. */
  readonly empty: NoInfer<Value>;
  readonly run: (key: SharePartitionKey, fields: Fields) => Promise<ShareStateResult<Value>>;
}

/** Returns the APIs through which other brokers reach this broker's share coordinator. */
export function shareStateApis(broker: Pick<ApiBroker, "shareCoordinator">): AnyApi[] {
  return [
    shareStateApi({
      key: 83,
      name: "InitializeShareGroupState",
      maxVersion: 0,
      decode: decodeInitializeShareGroupStateRequest,
      encode: encodeInitializeShareGroupStateResponse,
      empty: {},
      run: (key, initial) => broker.shareCoordinator.initialize(key, initial),
    }),
    shareStateApi<{ leaderEpoch: number }, StoredShareState>({
      key: 84,
      name: "ReadShareGroupState",
      maxVersion: 0,
      decode: decodeReadShareGroupStateRequest,
      encode: encodeReadShareGroupStateResponse,
      empty: { stateEpoch: 0, startOffset: 0, stateBatches: [] },
      run: (key, { leaderEpoch }) => broker.shareCoordinator.read(key, leaderEpoch),
    }),
    shareStateApi({
      key: 85,
      name: "WriteShareGroupState",
      maxVersion: 1,
      decode: decodeWriteShareGroupStateRequest,
      encode: encodeWriteShareGroupStateResponse,
      empty: {},
      run: (key, update) => broker.shareCoordinator.write(key, update),
    }),
    shareStateApi({
      key: 86,
      name: "DeleteShareGroupState",
      maxVersion: 0,
      decode: decodeDeleteShareGroupStateRequest,
      encode: encodeDeleteShareGroupStateResponse,
      empty: {},
      run: (key) => broker.shareCoordinator.delete(key),
    }),
    shareStateApi<object, ShareStateSummary>({
      key: 87,
      name: "ReadShareGroupStateSummary",
      maxVersion: 1,
      decode: decodeReadShareGroupStateSummaryRequest,
      encode: encodeReadShareGroupStateSummaryResponse,
      empty: { stateEpoch: 0, leaderEpoch: 0, startOffset: 0, deliveryCompleteCount: -1 },
      run: (key) => broker.shareCoordinator.readSummary(key),
    }),
  ];
}

function shareStateApi<Fields, Value>(
  definition: Definition<Fields, Value>,
): Api<ShareStateRequest<Fields>, ShareStateResponse<Value>> {
  type Result = ShareStateResponse<Value>["results"][number]["partitions"][number];
  const { empty, run, ...api } = definition;
  const failure = (partition: number, error: ErrorName, errorMessage: string | null): Result => ({
    ...empty,
    partition,
    errorCode: codeOf(error),
    errorMessage,
  });
  const resultOf = async (key: SharePartitionKey, fields: Fields): Promise<Result> => {
    const result = await run(key, fields);
    if (result.error !== "NONE") return failure(key.partition, result.error, result.message);
    return { ...result, partition: key.partition, errorCode: 0, errorMessage: null };
  };

  return {
    ...api,
    minVersion: 0,
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    pipelined: true,
    handle: async ({ groupId, topics }) => {
      const results = topics.map(async ({ topicId, partitions }) => ({
        topicId,
        partitions: await Promise.all(
          partitions.map((each) => resultOf({ groupId, topicId, partition: each.partition }, each)),
        ),
      }));
      return { results: await Promise.all(results) };
    },
    errorResponse: ({ topics }, error, message) => ({
      results: topics.map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.map(({ partition }) => failure(partition, error, message)),
      })),
    }),
  };
}
