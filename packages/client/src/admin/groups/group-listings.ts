import type { Cluster } from "../../cluster/cluster.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { listGroups } from "./list-groups.ts";

/** Filters, using Kafka's names for states and types. Without filters, all groups are listed. */
export interface GroupListingOptions extends AdminCallOptions {
  /** States such as Empty, Stable or Dead. */
  readonly groupStates?: readonly string[] | undefined;
  /** Any of classic, consumer, share and streams. */
  readonly types?: readonly string[] | undefined;
  /** Such as consumer or connect. The empty string matches groups that no member has joined. */
  readonly protocolTypes?: readonly string[] | undefined;
}

/** A group in the result of `listGroups`. */
export interface GroupListing {
  readonly groupId: string;
  readonly type: string;
  readonly protocol: string;
  readonly groupState: string;
  /** Whether the group has committed offsets but no consumer has joined it. */
  readonly isSimpleConsumerGroup: boolean;
}

export async function listGroupsBy(
  cluster: Cluster,
  { groupStates = [], types = [], protocolTypes, ...options }: GroupListingOptions,
): Promise<GroupListing[]> {
  const groups = await listGroups(cluster, { ...options, states: groupStates, types });
  return groups
    .filter(({ protocolType }) => protocolTypes?.includes(protocolType) ?? true)
    .map(({ groupId, groupType, protocolType, groupState }) => ({
      groupId,
      type: groupType,
      protocol: protocolType,
      groupState,
      isSimpleConsumerGroup: protocolType === "" && groupType.toLowerCase() === "classic",
    }));
}
