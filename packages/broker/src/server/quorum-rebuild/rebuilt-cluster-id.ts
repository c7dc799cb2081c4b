import { randomUuid } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";

const PREFIX = "rebuilt-";

/**
 * Returns a new cluster ID. It is a valid Kafka UUID, with a prefix that marks a rebuilt quorum.
 */
export function rebuiltClusterId({ random }: Pick<Runtime, "random">): string {
  return PREFIX + randomUuid(random).slice(PREFIX.length);
}

/** Returns whether `naru quorum rebuild` created the cluster ID. */
export function isRebuiltCluster(clusterId: string): boolean {
  return clusterId.startsWith(PREFIX);
}
