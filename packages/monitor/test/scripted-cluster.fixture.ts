// A cluster as plain data, which responds to a monitor without a network.
import type { Cluster } from "@naru/client/tools";
import { assignmentBytes, subscriptionBytes } from "@naru/harness/wire/embedded-protocol";
import { codeOf, ZERO_UUID } from "@naru/protocol";
import type { ListOffsetsRequest } from "@naru/protocol/messages/list-offsets";
import { silentLogger, type Runtime } from "@naru/runtime";

const TOPIC = "orders";
const NODE_IDS = [1, 2, 3];

export interface ScriptedGroup {
  readonly groupId: string;
  readonly coordinatorId: number;
  readonly isManual: boolean;
  readonly offsets: Map<number, number>;
  readonly metadata?: string;
  clientId?: string;
  memberId: string | undefined;
  assigned: readonly number[];
}

/** Has one topic. The monitor may describe everything, and read nothing. */
export class ScriptedCluster {
  /** The timestamps of each partition's records. */
  readonly logs: number[][] = [[], []];
  readonly groups: ScriptedGroup[] = [];
  /** The broker whose partitions and groups are offline. */
  offlineId: number | undefined;
  /** The partition that is below `min.insync.replicas`. */
  underMinIsr: number | undefined;

  isReadable(partition: number): boolean {
    return this.#leaderOf(partition) >= 0 && partition !== this.underMinIsr;
  }

  connect(runtime: Runtime): Cluster {
    const requestNode = async (nodeId: number, call: { api: { name: string } }, request: never) => {
      if (nodeId === this.offlineId) throw new Error("connection refused");
      return this.#responses[call.api.name]!(request, nodeId);
    };
    const refresh = async () => this.#view();
    const requestAny = (call: never, request: never) => requestNode(0, call, request);
    return {
      runtime,
      logger: silentLogger,
      requestNode,
      requestAny,
      crossCheck: { confirmBrokers: async () => {} },
      coordinators: { requireListed: async () => {} },
      refresh,
    } as unknown as Cluster;
  }

  readonly #responses: Record<string, (request: never, nodeId: number) => object> = {
    ListGroups: (_, nodeId) => ({
      errorCode: 0,
      groups: this.groups.filter((each) => each.coordinatorId === nodeId).map(describe),
    }),
    DescribeGroups: ({ groups }: { groups: string[] }) => ({
      groups: this.groups.filter(({ groupId }) => groups.includes(groupId)).map(describe),
    }),
    FindCoordinator: ({ key }: { key: string }) => {
      const { coordinatorId } = this.groups.find(({ groupId }) => groupId === key)!;
      const error = coordinatorId === this.offlineId ? "COORDINATOR_NOT_AVAILABLE" : "NONE";
      return { found: { errorCode: codeOf(error) } };
    },
    DescribeClientQuotas: () => ({ errorCode: 0, entries: [] }),
    OffsetFetch: () => ({ isBatched: true, groups: this.groups.map(offsetsOf) }),
    ListOffsets: ({ topics }: ListOffsetsRequest) => {
      const partitions = topics[0]!.partitions.map(({ partitionIndex, timestamp }) => {
        const log = this.logs[partitionIndex]!;
        const special = timestamp === -1 ? log.length : 0;
        const offset = timestamp < 0 ? special : log.findIndex((timeMs) => timeMs >= timestamp);
        return { partitionIndex, offset, errorCode: 0 };
      });
      return { topics: [{ name: TOPIC, partitions }] };
    },
    DescribeConfigs: () => {
      const configs = [{ name: "min.insync.replicas", value: "2" }];
      return { results: [{ resourceName: TOPIC, errorCode: 0, configs }] };
    },
    Fetch: ({ places }: { places: object[] }) =>
      places.map((each) => ({ ...each, error: "TOPIC_AUTHORIZATION_FAILED" })),
  };

  #leaderOf(partition: number): number {
    const nodeId = NODE_IDS[partition % NODE_IDS.length]!;
    return nodeId === this.offlineId ? -1 : nodeId;
  }

  #view(): object {
    const partitions = this.logs.map((_, index) => {
      const isr = this.isReadable(index) ? NODE_IDS : [1];
      return { index, leaderId: this.#leaderOf(index), replicas: NODE_IDS, isr };
    });
    // A fenced broker disappears from the metadata.
    const online = NODE_IDS.filter((nodeId) => nodeId !== this.offlineId);
    return {
      clusterId: "scripted",
      brokers: new Map(online.map((nodeId) => [nodeId, { nodeId }])),
      topics: new Map([[TOPIC, { name: TOPIC, topicId: ZERO_UUID, partitions }]]),
    };
  }
}

function describe(group: ScriptedGroup): object {
  const { groupId, isManual, memberId, assigned, clientId = "client" } = group;
  const member = {
    memberId,
    clientId,
    clientHost: "/10.0.0.1",
    memberMetadata: subscriptionBytes([TOPIC], []),
    memberAssignment: assignmentBytes([{ topic: TOPIC, partitions: [...assigned] }]),
  };
  const members = isManual || memberId === undefined ? [] : [member];
  const groupState = members.length === 0 ? "Empty" : "Stable";
  const protocolType = isManual ? "" : "consumer";
  return { groupId, errorCode: 0, groupType: "classic", groupState, protocolType, members };
}

function offsetsOf({ groupId, offsets, metadata }: ScriptedGroup): object {
  const partitions = Array.from(offsets, ([partitionIndex, committedOffset]) => ({
    partitionIndex,
    committedOffset,
    metadata,
  }));
  return { groupId, errorCode: 0, topics: [{ name: TOPIC, partitions }] };
}
