import { errorByCode, ProtocolError } from "@naru/protocol";
import {
  listGroupsCall,
  type ListGroupsResponse,
  type ListGroupsResponseListedGroup as ListedGroup,
} from "@naru/protocol/messages/list-groups";
import { describeGroupsCall } from "@naru/protocol/messages/describe-groups";
import type { Cluster } from "../../cluster/cluster.ts";
import { withAdminRetries, type AdminCallOptions } from "../calls/call-options.ts";
import { fromVersion, withFallback } from "../calls/version-fallback.ts";

/** Filters, using Kafka's names for states and types. Without filters, all groups are listed. */
export interface ListGroupsOptions extends AdminCallOptions {
  readonly states?: readonly string[];
  readonly types?: readonly string[];
}

export type { ListedGroup };

/** Lists the groups of all brokers, querying one broker at a time. */
export function listGroups(cluster: Cluster, options: ListGroupsOptions): Promise<ListedGroup[]> {
  return withAdminRetries(cluster, "list of groups", options, async () => {
    const { brokers } = await cluster.refresh([]);
    const groups: ListedGroup[] = [];
    for (const nodeId of brokers.keys()) {
      const response = await requestGroups(cluster, nodeId, options);
      const error = errorByCode(response.errorCode);
      if (error !== "NONE") {
        throw new ProtocolError(error, `broker ${nodeId}: ListGroups failed with ${error}.`);
      }
      groups.push(...response.groups);
    }
    return groups;
  });
}

/**
 * Lists the groups that one broker coordinates. ListGroups has states from Kafka 2.6 and types from
 * 3.8. For an older broker, the client supplies both and applies the filters.
 */
export function requestGroups(
  cluster: Cluster,
  nodeId: number,
  { states = [], types = [] }: ListGroupsOptions = {},
): Promise<ListGroupsResponse> {
  const request = { statesFilter: states, typesFilter: types };
  const filtered = cluster.requestNode(nodeId, fromVersion(listGroupsCall, 5), request);

  return withFallback(filtered, async () => {
    const response = await cluster.requestNode(nodeId, listGroupsCall, {});
    const groups = (await withStates(cluster, nodeId, response.groups))
      .map((group) => ({ ...group, groupType: group.groupType || "classic" }))
      .filter((group) => matches(states, group.groupState) && matches(types, group.groupType));
    return { ...response, groups };
  });
}

/** Adds missing states. The state of a group that the client may not describe stays empty. */
async function withStates(
  cluster: Cluster,
  nodeId: number,
  listed: ListedGroup[],
): Promise<ListedGroup[]> {
  if (listed.every(({ groupState }) => groupState !== "")) return listed;

  const { groups } = await cluster.requestNode(nodeId, describeGroupsCall, {
    groups: listed.map(({ groupId }) => groupId),
  });
  const states = new Map(groups.map(({ groupId, groupState }) => [groupId, groupState]));
  return listed.map((group) => ({ ...group, groupState: states.get(group.groupId) ?? "" }));
}

function matches(filter: readonly string[], value: string): boolean {
  return filter.length === 0 || filter.some((each) => each.toLowerCase() === value.toLowerCase());
}
