import { codeOf, type ApiError } from "@naru/protocol";
import type {
  ElectLeadersRequestDraft,
  ElectLeadersResponse,
  ElectLeadersResponsePartitionResult,
} from "@naru/protocol/messages/elect-leaders";
import { isActive } from "../metadata/brokers-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { lostReplicas, NO_LEADER, type PartitionImage } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { electionRules } from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { defaultDirectory } from "./directories.ts";
import { partitionChange, partitionChangeRecord } from "./partition-change.ts";

export type ElectionType = "PREFERRED" | "UNCLEAN";

/** The election types, indexed by their wire values. */
const electionTypes: readonly ElectionType[] = ["PREFERRED", "UNCLEAN"];

/**
 * Handles ElectLeaders (KIP-460). A preferred election moves leadership to the first replica. An
 * unclean election lets any active replica become leader of a leaderless partition.
 */
export function electLeaders(
  view: ControllerView,
  request: ElectLeadersRequestDraft,
): ControllerStep<ElectLeadersResponse> {
  const { electionType = 0, topicPartitions } = request;
  const type = electionTypes[electionType];
  if (type === undefined) return rejectUnknownType(electionType, request);

  const records: MetadataRecordDraft[] = [];
  const elect = (topic: string, partitionId: number): ElectLeadersResponsePartitionResult => {
    const { error, message } = electLeader(view, { topic, partitionId, type, records });
    return { partitionId, errorCode: codeOf(error), errorMessage: message };
  };
  const replicaElectionResults =
    topicPartitions === null
      ? [...view.image.topics.all()].map(({ name, partitions }) => ({
          topic: name,
          // A request for all partitions has results only for those that needed an election.
          partitionResult: [...partitions.keys()]
            .map((partition) => elect(name, partition))
            .filter(({ errorCode }) => errorCode !== codeOf("ELECTION_NOT_NEEDED")),
        }))
      : topicPartitions.map(({ topic, partitions }) => ({
          topic,
          partitionResult: partitions.map((partition) => elect(topic, partition)),
        }));

  const errorCode = codeOf("NONE");
  return { records, response: { throttleTimeMs: 0, errorCode, replicaElectionResults } };
}

/** Elects a leader for one partition if needed and possible. Appends the change to `records`. */
export function electLeader(
  view: ControllerView,
  election: {
    readonly topic: string;
    readonly partitionId: number;
    readonly type: ElectionType;
    readonly records: MetadataRecordDraft[];
  },
): ApiError {
  const { partitionId, type, records } = election;
  const notFoundError = (message: string): ApiError => ({
    error: "UNKNOWN_TOPIC_OR_PARTITION",
    message,
  });

  const topic = view.image.topics.byName(election.topic);
  if (topic === undefined) return notFoundError(`No such topic as ${election.topic}`);
  const partition = topic.partitions.get(partitionId);
  if (partition === undefined)
    return notFoundError(`No such partition as ${election.topic}-${partitionId}`);

  const isPreferred = type === "PREFERRED";
  const hasWantedLeader = isPreferred
    ? partition.leader === partition.replicas[0]
    : partition.leader !== NO_LEADER;
  if (hasWantedLeader) {
    const message = "Leader election not needed for topic partition.";
    return { error: "ELECTION_NOT_NEEDED", message };
  }

  const change = isPreferred
    ? partitionChange(
        partition,
        { isr: partition.isr, isPreferredElection: true },
        electionRules(view, { topic, partition }),
      )
    : uncleanElection(view, topic, partition);
  if (change !== undefined) {
    records.push(partitionChangeRecord({ topicId: topic.id, partitionId }, change));
    return { error: "NONE", message: null };
  }

  return isPreferred
    ? {
        error: "PREFERRED_LEADER_NOT_AVAILABLE",
        message: "The preferred leader was not available.",
      }
    : {
        error: "ELIGIBLE_LEADERS_NOT_AVAILABLE",
        message: "Eligible topic partition leaders are not available.",
      };
}

/** Elects any active replica. A replica in a lost directory is chosen only as a last resort. */
function uncleanElection(
  view: ControllerView,
  topic: TopicImage,
  partition: PartitionImage,
): ReturnType<typeof partitionChange> {
  const { brokers } = view.image;
  const { replicas, directories, isr } = partition;
  const elect = (placement: PartitionImage): ReturnType<typeof partitionChange> => {
    const rules = electionRules(view, { topic, partition: placement });
    return partitionChange(partition, { isr, placement }, { ...rules, uncleanElection: true });
  };
  const change = elect(partition);
  const lost = lostReplicas(partition).find((id) => isActive(brokers, id));
  if (change !== undefined || lost === undefined) return change;
  const newDirectories = directories.with(
    replicas.indexOf(lost),
    defaultDirectory(brokers.get(lost)),
  );
  return elect({ ...partition, directories: newDirectories });
}

function rejectUnknownType(
  electionType: number,
  { topicPartitions }: ElectLeadersRequestDraft,
): ControllerStep<ElectLeadersResponse> {
  const errorCode = codeOf("INVALID_REQUEST");
  const errorMessage = `Unknown election type ${electionType}`;
  const replicaElectionResults = (topicPartitions ?? []).map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage })),
  }));
  return { records: [], response: { throttleTimeMs: 0, errorCode, replicaElectionResults } };
}
