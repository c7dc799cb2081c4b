// ListGroups, api key 16, versions 0-5.
//   v3  flexible versions
//   v4  filter by state (KIP-518)
//   v5  filter by type (KIP-848)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeListGroupsRequest,
  encodeListGroupsResponse,
  type ListGroupsRequest,
  type ListGroupsResponseDraft,
  type ListGroupsResponseListedGroupDraft as ListedGroup,
} from "@naru/protocol/messages/list-groups";
import { listGroups } from "../coordinator/group/requests/list-groups.ts";
import { listFromAllShards } from "../coordinator/runtime/shards.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Lists the groups that this broker coordinates. */
export function listGroupsApi(
  broker: Pick<ApiBroker, "groups">,
): Api<ListGroupsRequest, ListGroupsResponseDraft> {
  return {
    key: 16,
    name: "ListGroups",
    minVersion: 0,
    maxVersion: 5,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "GROUP", "unauthorized resources are omitted"),
      checkedInHandler("DESCRIBE", "CLUSTER", "instead, for all groups"),
    ],
    decode: decodeListGroupsRequest,
    handle: ({ statesFilter, typesFilter }, { access }) => {
      const canDescribeAll = access.allows("DESCRIBE", "CLUSTER", CLUSTER_NAME);
      const isVisible = ({ groupId }: ListedGroup): boolean =>
        canDescribeAll || access.allows("DESCRIBE", "GROUP", groupId);
      const filter = { states: lowerCase(statesFilter), types: lowerCase(typesFilter) };

      const response = new DeferredResponse<ListGroupsResponseDraft>();
      broker.groups.shards.runOnAll<ListedGroup[] | ErrorName>({
        run: ({ state }) => listGroups(state, filter).filter(isVisible),
        errorResponse: (error) => error,
        done: (shards) => response.resolve(mergeShards(shards)),
      });

      return response;
    },
    encode: encodeListGroupsResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function mergeShards(shards: readonly (ListedGroup[] | ErrorName)[]): ListGroupsResponseDraft {
  const groups = listFromAllShards(shards);
  return typeof groups === "string" ? errorResponse(groups) : { errorCode: 0, groups };
}

function errorResponse(error: ErrorName): ListGroupsResponseDraft {
  return { errorCode: codeOf(error), groups: [] };
}

function lowerCase(names: readonly string[]): ReadonlySet<string> {
  return new Set(names.map((name) => name.toLowerCase()));
}
