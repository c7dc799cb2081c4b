import { codeOf, type ApiError } from "@naru/protocol";
import { topicImageOf } from "./find-leader.ts";
import { endpointsOf, type NodeEndpointResponse } from "./node-endpoints.ts";
import type { ShareCall, SharePartitionId } from "./share-request.ts";

/** Groups the partitions of a response by topic, and adds the addresses of new leaders. */
export class ShareResponse<PartitionData> {
  readonly #call: ShareCall;
  readonly #topics = new Map<string, PartitionData[]>();
  readonly #leaderIds: number[] = [];

  constructor(call: ShareCall) {
    this.#call = call;
  }

  add(topicId: string, data: PartitionData): void {
    const partitions = this.#topics.get(topicId) ?? [];
    partitions.push(data);
    this.#topics.set(topicId, partitions);
  }

  /** Returns the `CurrentLeader` field for a partition with these results. */
  currentLeader(
    id: SharePartitionId,
    ...results: ApiError[]
  ): { leaderId: number; leaderEpoch: number } {
    const hasMoved = results.some(({ error }) => error === "NOT_LEADER_OR_FOLLOWER");
    const image = hasMoved
      ? topicImageOf(this.#call.broker, id)?.partitions.get(id.index)
      : undefined;
    if (image === undefined) return { leaderId: -1, leaderEpoch: -1 };
    this.#leaderIds.push(image.leader);
    return { leaderId: image.leader, leaderEpoch: image.leaderEpoch };
  }

  build(): ShareResponseDraft<PartitionData> {
    const { broker, context, member } = this.#call;
    const leaderIds = this.#leaderIds;
    const endpoints = leaderIds.length > 0 ? endpointsOf(broker.image(), context.listenerName) : [];
    return {
      throttleTimeMs: 0,
      errorCode: 0,
      errorMessage: null,
      acquisitionLockTimeoutMs: broker.shareGroupConfig(member.groupId).recordLockDurationMs,
      responses: Array.from(this.#topics, ([topicId, partitions]) => ({ topicId, partitions })),
      nodeEndpoints: endpoints.filter(({ nodeId }) => leaderIds.includes(nodeId)),
    };
  }
}

interface ShareResponseDraft<PartitionData> {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
  acquisitionLockTimeoutMs: number;
  responses: { topicId: string; partitions: PartitionData[] }[];
  nodeEndpoints: NodeEndpointResponse[];
}

/** Creates the response to a request that failed as a whole. */
export function failedShareRequest({ error, message }: ApiError): ShareResponseDraft<never> {
  return {
    throttleTimeMs: 0,
    errorCode: codeOf(error),
    errorMessage: message,
    acquisitionLockTimeoutMs: 0,
    responses: [],
    nodeEndpoints: [],
  };
}
