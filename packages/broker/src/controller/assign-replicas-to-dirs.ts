import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  AssignReplicasToDirsRequestDraft,
  AssignReplicasToDirsResponse,
} from "@naru/protocol/messages/assign-replicas-to-dirs";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { electionRules } from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { isOnlineDirectory } from "./directories.ts";
import { partitionChange, partitionChangeRecord } from "./partition-change.ts";

/**
 * Handles AssignReplicasToDirs (KIP-858), in which a broker reports the log directory of each
 * replica. A replica can become leader only if its directory is registered, so a broker must send
 * this request after a disk replacement.
 */
export function assignReplicasToDirs(
  view: ControllerView,
  { brokerId, brokerEpoch, directories }: AssignReplicasToDirsRequestDraft,
): ControllerStep<AssignReplicasToDirsResponse> {
  const broker = view.image.brokers.get(brokerId);
  if (broker === undefined || broker.epoch !== brokerEpoch) {
    return {
      records: [],
      response: { throttleTimeMs: 0, errorCode: codeOf("STALE_BROKER_EPOCH"), directories: [] },
    };
  }

  const records: MetadataRecordDraft[] = [];
  const assign = (
    directory: string,
    target: { topicId: string; partitionId: number },
  ): ErrorName => {
    const topic = view.image.topics.byId(target.topicId);
    if (topic === undefined) return "UNKNOWN_TOPIC_ID";
    const partition = topic.partitions.get(target.partitionId);
    if (partition === undefined) return "UNKNOWN_TOPIC_OR_PARTITION";
    if (!partition.replicas.includes(brokerId)) return "NOT_LEADER_OR_FOLLOWER";

    const placement = {
      ...partition,
      directories: partition.directories.with(partition.replicas.indexOf(brokerId), directory),
    };
    const isr = partition.isr.filter(
      (id) => id !== brokerId || isOnlineDirectory(broker, placement, id),
    );
    const change = partitionChange(
      partition,
      { isr, placement },
      electionRules(view, { topic, partition: placement }),
    );
    if (change !== undefined) records.push(partitionChangeRecord(target, change));
    return "NONE";
  };

  const results = directories.map(({ id, topics }) => ({
    id,
    topics: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: codeOf(assign(id, { topicId, partitionId: partitionIndex })),
      })),
    })),
  }));
  return { records, response: { throttleTimeMs: 0, errorCode: 0, directories: results } };
}
