import { codeOf, type ApiError } from "@naru/protocol";
import { topicImageOf } from "./find-leader.ts";
import { endpointsOf, type NodeEndpointResponse } from "./node-endpoints.ts";
import type { ShareCall, SharePartitionId } from "./share-request.ts";

const NO_LEADER = { leaderId: -1, leaderEpoch: -1 };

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
    if (!results.some(({ error }) => error === "NOT_LEADER_OR_FOLLOWER")) return NO_LEADER;
    const { broker } = this.#call;
    const image = topicImageOf(broker, id)?.partitions.get(id.index);
    const fromImage = image && { leaderId: image.leader, leaderEpoch: image.leaderEpoch };
    // Prefer the replica, which completes its waiting fetches before the new image is published.
    const { leaderId, leaderEpoch } =
      broker.replicas.byId(id.topicId, id.index) ?? fromImage ?? NO_LEADER;
    this.#leaderIds.push(leaderId);
    return { leaderId, leaderEpoch };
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
