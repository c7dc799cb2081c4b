import { SHARE_VERSION } from "../metadata/feature-levels.ts";
import { SHARE_STATE_TOPIC } from "../metadata/internal-topics.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Returns whether the cluster has finalized a share.version that allows share groups. */
export function isShareVersionFinalized(broker: Pick<ApiBroker, "image">): boolean {
  return (broker.image().features.levels.get(SHARE_VERSION) ?? 0) >= 1;
}

/**
 * Returns whether share groups are enabled, or will be on first use. The first fetch can reach a
 * partition leader before the new feature level does, and must not fail with a fatal error.
 */
export function areShareGroupsEnabled(broker: Pick<ApiBroker, "image" | "config">): boolean {
  if (isShareVersionFinalized(broker)) return true;
  // If the state topic exists, an operator has disabled share groups after they were used.
  const wasUsed = broker.image().topics.byName(SHARE_STATE_TOPIC) !== undefined;
  return broker.config().naruShareGroupsAutoEnable && !wasUsed;
}
