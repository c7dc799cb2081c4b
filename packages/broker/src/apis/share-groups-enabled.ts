import { SHARE_VERSION } from "../metadata/feature-levels.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Returns whether the cluster has finalized a share.version that allows share groups. */
export function areShareGroupsEnabled(broker: Pick<ApiBroker, "image">): boolean {
  return (broker.image().features.levels.get(SHARE_VERSION) ?? 0) >= 1;
}
