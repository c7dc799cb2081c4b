/**
 * Generates the partition changes that follow from a broker's state change.
 *
 *   fenced, shutting down   the broker leaves every ISR, and its partitions elect new leaders
 *   or unregistered
 *   unfenced                the broker can become leader of leaderless partitions. It rejoins other
 *                           ISRs when their leaders request it (AlterPartition)
 *   restarted after an      with ELR enabled, the broker also leaves the ELR, because it may have
 *   unclean shutdown        lost records that it acknowledged
 *
 * The records of one change are committed atomically, so readers never see a partial change.
 * Partition changes precede a fencing record and follow an unfencing record, so a fenced broker is
 * never a leader.
 */
import { isActive } from "../metadata/brokers-image.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { NO_LEADER } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import type { ControllerView } from "./controller-step.ts";
import { topicConfigText } from "./controller-step.ts";
import type { ElectionRules } from "./partition-change.ts";
import { partitionChange, partitionChangeRecord } from "./partition-change.ts";
import { isOnlineDirectory } from "./directories.ts";

/** The values of the `fenced` field in BrokerRegistrationChangeRecord. */
const UNFENCE = -1;
const FENCE = 1;

/** Returns whether the broker is the leader of any partition. */
export function hasLeaderships(image: MetadataImage, brokerId: number): boolean {
  for (const topic of image.topics.all()) {
    for (const partition of topic.partitions.values()) {
      if (partition.leader === brokerId) return true;
    }
  }
  return false;
}

/**
 * Returns the records that remove a broker from every ISR and leadership and then fence it. Used
 * when its session expires or it requests fencing.
 */
export function fenceRecords(view: ControllerView, brokerId: number): MetadataRecordDraft[] {
  return [
    ...partitionRecords(view, { removedBroker: brokerId }),
    registrationChange(view, brokerId, { fenced: FENCE }),
  ];
}

/** Returns the records that unfence a broker and elect it for eligible leaderless partitions. */
export function unfenceRecords(view: ControllerView, brokerId: number): MetadataRecordDraft[] {
  return [
    registrationChange(view, brokerId, { fenced: UNFENCE }),
    ...partitionRecords(view, { unfencedBroker: brokerId }),
  ];
}

/**
 * Returns the records that start a controlled shutdown. Leadership moves to other brokers while the
 * broker is still running.
 */
export function controlledShutdownRecords(
  view: ControllerView,
  brokerId: number,
): MetadataRecordDraft[] {
  const isNew = view.image.brokers.get(brokerId)?.inControlledShutdown !== true;
  return [
    ...(isNew ? [registrationChange(view, brokerId, { inControlledShutdown: 1 })] : []),
    ...partitionRecords(view, { removedBroker: brokerId }),
  ];
}

/**
 * Returns the partition changes for the previous incarnation of a broker that registers again. It
 * leaves every ISR. After an unclean shutdown it may have lost acknowledged records, so it also
 * leaves the ELR.
 */
export function newIncarnationRecords(
  view: ControllerView,
  brokerId: number,
  { wasClean }: { readonly wasClean: boolean },
): MetadataRecordDraft[] {
  return [
    ...partitionRecords(view, wasClean ? { removedBroker: brokerId } : { uncleanBroker: brokerId }),
  ];
}

export function unregisterRecords(view: ControllerView, brokerId: number): MetadataRecordDraft[] {
  const brokerEpoch = view.image.brokers.get(brokerId)?.epoch ?? -1;
  return [
    ...partitionRecords(view, { removedBroker: brokerId }),
    draftRecord("UnregisterBrokerRecord", 0, { brokerId, brokerEpoch }),
  ];
}

function registrationChange(
  view: ControllerView,
  brokerId: number,
  change: { readonly fenced?: number; readonly inControlledShutdown?: number },
): MetadataRecordDraft {
  const brokerEpoch = view.image.brokers.get(brokerId)?.epoch ?? -1;
  const version = change.inControlledShutdown === undefined ? 0 : 1;
  return draftRecord("BrokerRegistrationChangeRecord", version, {
    brokerId,
    brokerEpoch,
    fenced: 0,
    ...change,
  });
}

/** The broker whose state changes. The image still has its old state. */
interface BrokerTransition {
  readonly removedBroker?: number;
  readonly unfencedBroker?: number;
  readonly uncleanBroker?: number;
}

function* partitionRecords(
  view: ControllerView,
  transition: BrokerTransition,
): Generator<MetadataRecordDraft> {
  for (const topic of view.image.topics.all()) {
    for (const [partitionId, partition] of topic.partitions) {
      if (!isAffected(partition, transition)) continue;
      const removed = transition.removedBroker ?? transition.uncleanBroker;
      const isr = partition.isr.filter((replica) => replica !== removed);

      const change = partitionChange(
        partition,
        {
          isr,
          ...(transition.uncleanBroker === undefined
            ? {}
            : { uncleanReplicas: [transition.uncleanBroker] }),
        },
        electionRules(view, { topic, partition }, transition),
      );
      if (change === undefined) continue;
      yield partitionChangeRecord({ topicId: topic.id, partitionId }, change);
    }
  }
}

function isAffected(partition: PartitionImage, transition: BrokerTransition): boolean {
  if (transition.unfencedBroker !== undefined) return partition.leader === NO_LEADER;
  const id = transition.removedBroker ?? transition.uncleanBroker ?? NO_LEADER;
  return partition.isr.includes(id) || partition.elr.includes(id);
}

/** Returns the leader election rules for a partition, given a pending broker transition. */
export function electionRules(
  view: Pick<ControllerView, "image" | "config">,
  { topic, partition }: { readonly topic: TopicImage; readonly partition: PartitionImage },
  transition: BrokerTransition = {},
): ElectionRules {
  const { brokers, features } = view.image;
  const minIsr = Number(topicConfigText(view, topic.name, "min.insync.replicas") ?? 1);
  return {
    isAcceptable: (replica) =>
      replica !== transition.removedBroker &&
      replica !== transition.uncleanBroker &&
      (replica === transition.unfencedBroker || isActive(brokers, replica)) &&
      isOnlineDirectory(brokers.get(replica), partition, replica),
    elrEnabled: elrEnabled(features),
    uncleanElection: topicConfigText(view, topic.name, "unclean.leader.election.enable") === "true",
    // The effective min.insync.replicas is capped at the replication factor.
    minIsr: Math.min(minIsr, partition.replicas.length),
  };
}
