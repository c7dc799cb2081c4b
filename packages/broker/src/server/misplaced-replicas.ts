import { isOnlineDirectory } from "../controller/directories.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { lostReplicas } from "../metadata/partition-image.ts";
import { assignedReplicas, type AssignedReplica } from "./find-damage.ts";

/**
 * Returns a broker's replicas that are still assigned to a directory of an earlier registration.
 */
export function misplacedReplicas(
  { topics, brokers }: MetadataImage,
  brokerId: number,
): AssignedReplica[] {
  return [...assignedReplicas(topics, brokerId)].filter(
    ({ image }) =>
      !isOnlineDirectory(brokers.get(brokerId), image, brokerId) &&
      !lostReplicas(image).includes(brokerId),
  );
}
