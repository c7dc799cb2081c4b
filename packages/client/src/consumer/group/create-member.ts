import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { ClassicMember } from "./classic/classic-member.ts";
import { CoordinatedMember } from "./coordinated/coordinated-member.ts";
import type { GroupMember, PartitionOwner } from "./group-member.ts";
import { LoneMember } from "./lone-member.ts";

/** The member that the options ask for: without a group, or of either protocol. */
export function memberFor(
  cluster: Cluster,
  settings: ConsumerSettings,
  owner: PartitionOwner,
): GroupMember {
  const { groupId } = settings;
  if (groupId === null) return new LoneMember({ cluster, settings, owner });
  const options = { cluster, settings: { ...settings, groupId }, owner };
  return settings.groupProtocol === "consumer"
    ? new CoordinatedMember(options)
    : new ClassicMember(options);
}
