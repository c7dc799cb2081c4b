import { withMaxVersions, type Imitation } from "@naru/harness/simulation/imitated-brokers";
import { assignmentBytes } from "@naru/harness/wire/embedded-protocol";
import { EMPTY_BYTES, ZERO_UUID } from "@naru/protocol";
import type { ConsumerGroupDescribeRequest } from "@naru/protocol/messages/consumer-group-describe";
import type { DescribeConfigsRequest } from "@naru/protocol/messages/describe-configs";
import type { DescribeGroupsRequest } from "@naru/protocol/messages/describe-groups";
import type { FetchRequest } from "@naru/protocol/messages/fetch";
import type { ListOffsetsRequest } from "@naru/protocol/messages/list-offsets";
import type { OffsetFetchRequest } from "@naru/protocol/messages/offset-fetch";
import type { Clock } from "@naru/runtime";
import { valueAt, type DescribedGroup, type Trace } from "./trace.ts";
import { commitLogOf, dataLogOf, REPLAY_START_MS, type TracedLog } from "./traced-log.ts";

/** A client with this ID does not see `__consumer_offsets`, as on some managed clusters. */
export const RESTRICTED_CLIENT = "restricted";
const OFFSETS_TOPIC = "__consumer_offsets";
const [LATEST, EARLIEST] = [-1, -2];
const withTopicNames = withMaxVersions({ OffsetFetch: 9 });

/** Responds to a monitor's requests as the recorded broker would have at the clock's time. */
export class TracedBroker {
  readonly #clock: Clock;
  readonly #traces: ReadonlyMap<string, Trace>;
  readonly #topics = new Map<string, { log: TracedLog; createdMs: number }[]>();

  constructor(traces: readonly Trace[], clock: Clock) {
    this.#clock = clock;
    this.#traces = new Map(traces.map((trace) => [trace.groupId, trace]));

    this.#topics.set(OFFSETS_TOPIC, [{ log: commitLogOf(traces), createdMs: 0 }]);
    for (const each of traces.flatMap(({ partitions }) => partitions)) {
      const partition = { log: dataLogOf(each), createdMs: each.startOffset[0]![0] };
      this.#topics.set(each.topic, [...(this.#topics.get(each.topic) ?? []), partition]);
    }
  }

  readonly imitation: Imitation = (request) => {
    const body = request.body as never;
    switch (request.api) {
      case "Metadata":
        return request.handle(body, (response: object) => ({
          ...response,
          topics: this.#metadata(request.nodeId).filter(
            ({ isInternal }) => !isInternal || request.context.clientId !== RESTRICTED_CLIENT,
          ),
        }));
      case "ListGroups":
        return this.#listGroups();
      case "DescribeGroups":
        return this.#describeGroups((body as DescribeGroupsRequest).groups);
      case "ConsumerGroupDescribe":
        return this.#describeGroups((body as ConsumerGroupDescribeRequest).groupIds);
      case "OffsetFetch":
        return this.#offsetFetch(body);
      case "ListOffsets":
        return this.#listOffsets(body);
      case "Fetch":
        return this.#fetch(body);
      case "DescribeConfigs":
        return this.#describeConfigs(body);
      case "DescribeProducers":
        return request.fail("TOPIC_AUTHORIZATION_FAILED");
      default:
        return withTopicNames(request);
    }
  };

  get #timeMs(): number {
    return this.#clock.nowMs() - REPLAY_START_MS;
  }

  #group(groupId: string): DescribedGroup | undefined {
    return valueAt(this.#traces.get(groupId)!.descriptions, this.#timeMs);
  }

  #metadata(leaderId: number): { isInternal: boolean }[] {
    const replicas = { leaderId, replicaNodes: [leaderId], isrNodes: [leaderId] };
    return Array.from(this.#topics, ([name, partitions]) => ({
      errorCode: 0,
      name,
      isInternal: name === OFFSETS_TOPIC,
      partitions: partitions
        .filter(({ createdMs }) => createdMs <= this.#timeMs)
        .map((_, partitionIndex) => ({ errorCode: 0, partitionIndex, ...replicas })),
    }));
  }

  #listGroups(): object {
    const groups = [...this.#traces.values()].flatMap(({ groupId, descriptions }) => {
      const group = this.#group(groupId);
      if (group === undefined) return [];
      const isSimple = descriptions.every(([, { members }]) => members.length === 0);
      const protocolType = isSimple ? "" : "consumer";
      return { groupId, protocolType, groupState: group.state, groupType: group.type };
    });
    return { throttleTimeMs: 0, errorCode: 0, groups };
  }

  /** Returns the fields of both DescribeGroups and ConsumerGroupDescribe. */
  #describeGroups(groupIds: readonly string[]): object {
    const groups = groupIds.map((groupId) => ({
      errorCode: 0,
      groupId,
      groupState: this.#group(groupId)!.state,
      protocolType: "consumer",
      protocolData: "",
      groupEpoch: 0,
      assignmentEpoch: 0,
      assignorName: "",
      members: this.#group(groupId)!.members.map(describeMember),
    }));
    return { throttleTimeMs: 0, groups };
  }

  #offsetFetch(request: OffsetFetchRequest): object {
    const groups = request.groups.map(({ groupId }) => ({
      groupId,
      topics: this.#traces.get(groupId)!.partitions.flatMap(({ topic, partition, commits }) => {
        const committedOffset = valueAt(commits, this.#timeMs) ?? -1;
        const commit = { partitionIndex: partition, committedOffset, metadata: "", errorCode: 0 };
        return committedOffset < 0 ? [] : { name: topic, partitions: [commit] };
      }),
    }));
    return { throttleTimeMs: 0, groups };
  }

  #listOffsets(request: ListOffsetsRequest): object {
    const offsetOf = (log: TracedLog, timestamp: number): number => {
      const { start, stable, end } = log.offsetsAt(this.#timeMs);
      if (timestamp === EARLIEST) return start;
      if (timestamp === LATEST) return request.isolationLevel === 1 ? stable : end;
      const offset = Math.max(start, log.offsetFor(timestamp - REPLAY_START_MS));
      return offset < end ? offset : -1;
    };

    const topics = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => ({
        partitionIndex,
        errorCode: 0,
        offset: offsetOf(this.#topics.get(name)![partitionIndex]!.log, timestamp),
      })),
    }));
    return { throttleTimeMs: 0, topics };
  }

  #fetch({ topics, isolationLevel }: FetchRequest): object {
    const responses = topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, fetchOffset, partitionMaxBytes }) => {
        const { log } = this.#topics.get(topic)![partition]!;
        const { stable, end } = log.offsetsAt(this.#timeMs);
        return {
          partitionIndex: partition,
          errorCode: 0,
          highWatermark: end,
          lastStableOffset: stable,
          abortedTransactions: [],
          records: log.read(fetchOffset, isolationLevel === 1 ? stable : end, partitionMaxBytes),
        };
      }),
    }));
    return { throttleTimeMs: 0, errorCode: 0, responses };
  }

  #describeConfigs({ resources }: DescribeConfigsRequest): object {
    const results = resources.map(({ resourceType, resourceName }) => {
      const changes = this.#traces.get(resourceName)?.topicConfigs ?? [];
      const values = { "retention.ms": "604800000", ...valueAt(changes, this.#timeMs) };
      const configs = Object.entries(values).map(([name, value]) => ({
        name,
        value,
        readOnly: false,
        isSensitive: false,
        synonyms: [],
        documentation: null,
      }));
      return { errorCode: 0, errorMessage: null, resourceType, resourceName, configs };
    });
    return { throttleTimeMs: 0, results };
  }
}

function describeMember(member: DescribedGroup["members"][number]): object {
  const topicPartitions = member.assignment.map(({ topic, partitions }) => ({
    topicId: ZERO_UUID,
    topicName: topic,
    partitions,
  }));
  return {
    ...member,
    clientHost: member.host,
    memberEpoch: 0,
    memberMetadata: EMPTY_BYTES,
    memberAssignment: assignmentBytes(member.assignment),
    subscribedTopicNames: [],
    assignment: { topicPartitions },
    targetAssignment: { topicPartitions },
  };
}
