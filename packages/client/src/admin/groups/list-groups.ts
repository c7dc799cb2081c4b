import { apiCall } from "@naru/connection";
import { apis, errorByCode, ProtocolError } from "@naru/protocol";
import {
  decodeListGroupsResponse,
  encodeListGroupsRequest,
  type ListGroupsResponseListedGroup as ListedGroup,
} from "@naru/protocol/messages/list-groups";
import type { Cluster } from "../../cluster/cluster.ts";
import { withOptions, type AdminCallOptions } from "../calls/call-options.ts";

export const listGroupsCall = apiCall(
  apis.ListGroups,
  encodeListGroupsRequest,
  decodeListGroupsResponse,
);

/** Filters, using Kafka's names for states and types. Without filters, all groups are listed. */
export interface ListGroupsOptions extends AdminCallOptions {
  readonly states?: readonly string[];
  readonly types?: readonly string[];
}

export type { ListedGroup };

/** Lists the groups of all brokers, querying one broker at a time. */
export function listGroups(cluster: Cluster, options: ListGroupsOptions): Promise<ListedGroup[]> {
  const request = { statesFilter: options.states ?? [], typesFilter: options.types ?? [] };
  return withOptions(cluster, "list of groups", options, async () => {
    const { brokers } = await cluster.refresh([]);
    const groups: ListedGroup[] = [];
    for (const nodeId of brokers.keys()) {
      const response = await cluster.requestNode(nodeId, listGroupsCall, request);
      const error = errorByCode(response.errorCode);
      if (error !== "NONE") {
        throw new ProtocolError(error, `broker ${nodeId}: ListGroups failed with ${error}.`);
      }
      groups.push(...response.groups);
    }
    return groups;
  });
}
