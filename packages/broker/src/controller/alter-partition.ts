/**
 * AlterPartition: a partition leader proposes a new ISR, and the controller commits it.
 *
 *   leader epoch      fences a former leader that has not yet seen the leader change
 *   partition epoch   increases with every change. A request based on older state is rejected, so
 *                     that two in-flight changes cannot overwrite each other
 *   broker epoch      identifies a replica's incarnation. A broker that restarted and lost data
 *                     must not join the ISR based on its previous incarnation's progress
 *
 * A replica on a fenced or shutting-down broker cannot join the ISR, because it could not become
 * leader. The response contains the new partition state, so the leader does not have to wait for
 * the metadata update.
 */
import type { ErrorName } from "@naru/protocol";
import { codeOf } from "@naru/protocol";
import type {
  AlterPartitionRequestDraft,
  AlterPartitionRequestPartitionDataDraft,
  AlterPartitionResponse,
  AlterPartitionResponsePartitionData,
} from "@naru/protocol/messages/alter-partition";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { recoveryStateNumber, recoveryStateOf } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { electionRules } from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { partitionChange, partitionChangeRecord } from "./partition-change.ts";

type PartitionRequest = AlterPartitionRequestPartitionDataDraft;
type PartitionResponse = AlterPartitionResponsePartitionData;

/** A member of the proposed ISR. A broker epoch of -1 matches any epoch. */
interface ProposedReplica {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** Applies the ISR and leader recovery state that a leader proposes for its partitions. */
export function alterPartition(
  view: ControllerView,
  request: AlterPartitionRequestDraft,
): ControllerStep<AlterPartitionResponse> {
  const { brokers, topics } = view.image;
  if (brokers.get(request.brokerId)?.epoch !== request.brokerEpoch) {
    const errorCode = codeOf("STALE_BROKER_EPOCH");
    return { records: [], response: { throttleTimeMs: 0, errorCode, topics: [] } };
  }

  const records: MetadataRecordDraft[] = [];
  const responses = request.topics.map(({ topicId, partitions }) => {
    const topic = topics.byId(topicId);
    return {
      topicId,
      partitions: partitions.map((requested) =>
        topic === undefined
          ? partitionError(requested, "UNKNOWN_TOPIC_ID")
          : alterOne(view, request.brokerId, { topic, requested, records }),
      ),
    };
  });

  const response = { throttleTimeMs: 0, errorCode: codeOf("NONE"), topics: responses };
  return { records, response };
}

function alterOne(
  view: ControllerView,
  leaderId: number,
  target: {
    readonly topic: TopicImage;
    readonly requested: PartitionRequest;
    readonly records: MetadataRecordDraft[];
  },
): PartitionResponse {
  const { topic, requested, records } = target;
  const partition = topic.partitions.get(requested.partitionIndex);
  if (partition === undefined) return partitionError(requested, "UNKNOWN_TOPIC_OR_PARTITION");

  const isr = proposedIsr(requested);
  const error = errorOf(view, leaderId, { partition, requested, isr });
  if (error !== undefined) return partitionError(requested, error);

  const leaderRecoveryState = recoveryStateOf(requested.leaderRecoveryState ?? 0);
  const change = partitionChange(
    partition,
    { isr: isr.map((replica) => replica.brokerId), leaderRecoveryState },
    electionRules(view, { topic, partition }),
  );
  if (change !== undefined) {
    const target = { topicId: topic.id, partitionId: requested.partitionIndex };
    records.push(partitionChangeRecord(target, change));
  }

  // The new ISR has completed a reassignment that removes the leader.
  const leader = change?.leader ?? leaderId;
  if (leader !== leaderId) return partitionError(requested, "NEW_LEADER_ELECTED");
  return {
    partitionIndex: requested.partitionIndex,
    errorCode: codeOf("NONE"),
    leaderId: partition.leader,
    leaderEpoch: partition.leaderEpoch,
    isr: [...(change?.isr ?? partition.isr)],
    leaderRecoveryState: recoveryStateNumber(leaderRecoveryState),
    partitionEpoch: partition.partitionEpoch + (change === undefined ? 0 : 1),
  };
}

/** Reads the proposed ISR. Version 2 has only broker ids, and version 3 adds broker epochs. */
function proposedIsr(requested: PartitionRequest): readonly ProposedReplica[] {
  const { newIsr = [], newIsrWithEpochs = [] } = requested;
  if (newIsrWithEpochs.length > 0) {
    return newIsrWithEpochs.map(({ brokerId, brokerEpoch = -1 }) => ({ brokerId, brokerEpoch }));
  }
  return newIsr.map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
}

/**
 * Validates in Kafka's order, because the error determines whether the leader waits, retries or
 * abandons the change.
 */
function errorOf(
  view: ControllerView,
  leaderId: number,
  proposal: {
    readonly partition: PartitionImage;
    readonly requested: PartitionRequest;
    readonly isr: readonly ProposedReplica[];
  },
): ErrorName | undefined {
  const { partition, requested } = proposal;
  const isAhead =
    requested.leaderEpoch > partition.leaderEpoch ||
    requested.partitionEpoch > partition.partitionEpoch;
  // The leader has seen metadata from a newer controller.
  if (isAhead) return "NOT_CONTROLLER";

  if (requested.leaderEpoch < partition.leaderEpoch) return "FENCED_LEADER_EPOCH";
  if (leaderId !== partition.leader) return "INVALID_REQUEST";
  if (requested.partitionEpoch < partition.partitionEpoch) return "INVALID_UPDATE_VERSION";
  return isrError(view, proposal);
}

function isrError(
  { image }: ControllerView,
  {
    partition,
    requested,
    isr,
  }: {
    readonly partition: PartitionImage;
    readonly requested: PartitionRequest;
    readonly isr: readonly ProposedReplica[];
  },
): ErrorName | undefined {
  const ids = isr.map((replica) => replica.brokerId);
  const isSubset = ids.every((id) => partition.replicas.includes(id));
  const isRecovering = recoveryStateOf(requested.leaderRecoveryState ?? 0) === "RECOVERING";
  if (!isSubset || new Set(ids).size !== ids.length) return "INVALID_REQUEST";
  if (!ids.includes(partition.leader)) return "INVALID_REQUEST";
  if (isRecovering && (ids.length > 1 || partition.leaderRecoveryState === "RECOVERED")) {
    return "INVALID_REQUEST";
  }

  const isIneligible = isr.some(({ brokerId, brokerEpoch }) => {
    const broker = image.brokers.get(brokerId);
    if (broker === undefined || broker.fenced || broker.inControlledShutdown) return true;
    return brokerEpoch !== -1 && brokerEpoch !== broker.epoch;
  });
  return isIneligible ? "INELIGIBLE_REPLICA" : undefined;
}

function partitionError(requested: PartitionRequest, error: ErrorName): PartitionResponse {
  return {
    partitionIndex: requested.partitionIndex,
    errorCode: codeOf(error),
    leaderId: 0,
    leaderEpoch: 0,
    isr: [],
    leaderRecoveryState: 0,
    partitionEpoch: 0,
  };
}
