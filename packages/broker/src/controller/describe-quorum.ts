/**
 * Handlers for DescribeQuorum, voter changes and ListPartitionReassignments. None writes records.
 * The only voter of a single-voter quorum is always caught up.
 */
import { codeOf } from "@naru/protocol";
import type { AddRaftVoterResponse } from "@naru/protocol/messages/add-raft-voter";
import type {
  DescribeQuorumRequestDraft,
  DescribeQuorumResponse,
} from "@naru/protocol/messages/describe-quorum";
import type {
  ListPartitionReassignmentsRequestDraft,
  ListPartitionReassignmentsResponse,
} from "@naru/protocol/messages/list-partition-reassignments";
import type { ControllerStep, ControllerView, SingleVoter } from "./controller-step.ts";
import { CLUSTER_METADATA_TOPIC } from "./create-topics.ts";

/** Describes the quorum, which consists of this node only. */
export function describeQuorum(
  view: Pick<ControllerView, "voter">,
  request: DescribeQuorumRequestDraft,
): ControllerStep<DescribeQuorumResponse> {
  const voter = view.voter();
  const isKnown = requestsMetadataPartition(request);
  const response = {
    errorCode: codeOf("NONE"),
    errorMessage: "",
    topics: request.topics.map(({ topicName, partitions }) => ({
      topicName,
      partitions: partitions.map(({ partitionIndex }) =>
        isKnown ? describePartition(voter) : unknownPartition(partitionIndex),
      ),
    })),
    nodes: isKnown
      ? [
          {
            nodeId: voter.nodeId,
            listeners: voter.listeners.map(({ name, host, port }) => ({ name, host, port })),
          },
        ]
      : [],
  };

  return { records: [], response };
}

/**
 * Returns whether the request names exactly the metadata partition. As in Kafka, the quorum is
 * described only in that case.
 */
function requestsMetadataPartition({ topics }: DescribeQuorumRequestDraft): boolean {
  const [topic] = topics;
  return (
    topics.length === 1 &&
    topic?.topicName === CLUSTER_METADATA_TOPIC &&
    topic.partitions.length === 1 &&
    topic.partitions[0]?.partitionIndex === 0
  );
}

type QuorumPartition = DescribeQuorumResponse["topics"][number]["partitions"][number];

function describePartition(voter: SingleVoter): QuorumPartition {
  const { nodeId, directoryId, epoch, endOffset, nowMs } = voter;
  return {
    partitionIndex: 0,
    errorCode: codeOf("NONE"),
    errorMessage: "",
    leaderId: nodeId,
    leaderEpoch: epoch,
    highWatermark: endOffset,
    currentVoters: [
      {
        replicaId: nodeId,
        replicaDirectoryId: directoryId,
        logEndOffset: endOffset,
        lastFetchTimestamp: nowMs,
        lastCaughtUpTimestamp: nowMs,
      },
    ],
    observers: [],
  };
}

function unknownPartition(partitionIndex: number): QuorumPartition {
  return {
    partitionIndex,
    errorCode: codeOf("UNKNOWN_TOPIC_OR_PARTITION"),
    errorMessage: "This server does not host this topic-partition.",
    leaderId: 0,
    leaderEpoch: 0,
    highWatermark: 0,
    currentVoters: [],
    observers: [],
  };
}

/** Rejects AddRaftVoter and RemoveRaftVoter with the error code of a static Kafka quorum. */
export function rejectVoterChange(): ControllerStep<AddRaftVoterResponse> {
  const errorMessage =
    "Naru's built-in controller is the only voter of its quorum. To add or remove voters, " +
    "move the cluster to Apache Kafka's controllers with 'naru quorum start --from DIR'.";
  const errorCode = codeOf("UNSUPPORTED_VERSION");
  return { records: [], response: { throttleTimeMs: 0, errorCode, errorMessage } };
}

/** Lists the partitions with a reassignment in progress. */
export function listPartitionReassignments(
  { image }: ControllerView,
  request: ListPartitionReassignmentsRequestDraft,
): ControllerStep<ListPartitionReassignmentsResponse> {
  const requested = request.topics ?? null;
  const topics: ListPartitionReassignmentsResponse["topics"] = [];
  for (const topic of image.topics.all()) {
    const requestedTopic = requested?.find(({ name }) => name === topic.name);
    if (requested !== null && requestedTopic === undefined) continue;

    const partitions = [...topic.partitions]
      .filter(([index, { adding, removing }]) => {
        const isRequested =
          requestedTopic === undefined || requestedTopic.partitionIndexes.includes(index);
        return isRequested && adding.length + removing.length > 0;
      })
      .map(([partitionIndex, { replicas, adding, removing }]) => ({
        partitionIndex,
        replicas: [...replicas],
        addingReplicas: [...adding],
        removingReplicas: [...removing],
      }));
    if (partitions.length > 0) topics.push({ name: topic.name, partitions });
  }

  const response = { throttleTimeMs: 0, errorCode: codeOf("NONE"), errorMessage: null, topics };
  return { records: [], response };
}
