import type { Assignor, GroupToAssign, PartitionsByTopic } from "../assignor.ts";
import { assignHeterogeneous } from "./uniform-heterogeneous.ts";
import { assignHomogeneous } from "./uniform-homogeneous.ts";

/**
 * Balances partitions so that any two members differ by at most one, as far as their subscriptions
 * allow. The assignment is sticky: members keep their partitions where possible.
 */
export const uniformAssignor: Assignor = { name: "uniform", assign };

function assign(group: GroupToAssign): ReadonlyMap<string, PartitionsByTopic> {
  if (group.members.size === 0) return new Map();
  return group.isHomogeneous ? assignHomogeneous(group) : assignHeterogeneous(group);
}
