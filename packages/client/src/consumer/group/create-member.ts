import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { ClassicMember } from "./classic/classic-member.ts";
import { ConsumerProtocolMember } from "./consumer-protocol/consumer-protocol-member.ts";
import type { GroupMember, PartitionOwner } from "./group-member.ts";
import { StandaloneMember } from "./standalone-member.ts";

/** Creates the member for the options: standalone, classic protocol or consumer protocol. */
export function memberFor(
  cluster: Cluster,
  settings: ConsumerSettings,
  owner: PartitionOwner,
): GroupMember {
  const { groupId } = settings;
  if (groupId === null) return new StandaloneMember({ cluster, settings, owner });
  const options = { cluster, settings: { ...settings, groupId }, owner };
  return settings.groupProtocol === "consumer"
    ? new ConsumerProtocolMember(options)
    : new ClassicMember(options);
}
