import { isOnlineDirectory } from "../controller/directories.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";

/** The most partitions that Kafka's controllers take in one AssignReplicasToDirs. */
const ASSIGNMENTS_MAX = 2_250;

interface MisplacedReplica {
  readonly topicId: string;
  readonly partitions: readonly [{ readonly partitionIndex: number }];
}

/**
 * A broker's replicas that the metadata has in a directory of an earlier life, a list a request.
 */
export function misplacedReplicas(
  { topics, brokers }: MetadataImage,
  brokerId: number,
): MisplacedReplica[][] {
  const requests: MisplacedReplica[][] = [];
  const broker = brokers.get(brokerId);
  for (const { id: topicId, partitions } of topics.all()) {
    for (const [partitionIndex, partition] of partitions) {
      if (!partition.replicas.includes(brokerId) || isOnlineDirectory(broker, partition, brokerId))
        continue;
      if ((requests.at(-1)?.length ?? ASSIGNMENTS_MAX) === ASSIGNMENTS_MAX) requests.push([]);
      requests.at(-1)!.push({ topicId, partitions: [{ partitionIndex }] });
    }
  }
  return requests;
}
