// DeleteGroups, api key 42, versions 0-3.
//   v2  flexible versions
//   v3  an error message for each group
import { codeOf, type ApiError } from "@naru/protocol";
import {
  decodeDeleteGroupsRequest,
  encodeDeleteGroupsResponse,
  type DeleteGroupsRequest,
  type DeleteGroupsResponseDraft,
} from "@naru/protocol/messages/delete-groups";
import { deleteGroup } from "../coordinator/group/requests/delete-group.ts";
import { deleteShareGroup } from "../coordinator/group/share/share-offsets.ts";
import type { OperationOutcome } from "../coordinator/group/share/operation-effect.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { runGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Deletes empty groups and their offsets. */
export function deleteGroupsApi(
  broker: Pick<ApiBroker, "groups">,
): Api<DeleteGroupsRequest, DeleteGroupsResponseDraft> {
  return {
    key: 42,
    name: "DeleteGroups",
    minVersion: 0,
    maxVersion: 3,
    requiredAcls: [checkedInHandler("DELETE", "GROUP")],
    decode: decodeDeleteGroupsRequest,
    handle: async ({ groupsNames }, context) => {
      const results = await Promise.all(
        groupsNames.map(async (groupId) => {
          const { error, message } = await deleteOne(broker, groupId, context);
          return { groupId, errorCode: codeOf(error), errorMessage: message };
        }),
      );
      return { throttleTimeMs: 0, results };
    },
    encode: encodeDeleteGroupsResponse,
    errorResponse: ({ groupsNames }, error) => ({
      throttleTimeMs: 0,
      results: groupsNames.map((groupId) => ({ groupId, errorCode: codeOf(error) })),
    }),
  };
}

async function deleteOne(
  broker: Pick<ApiBroker, "groups">,
  groupId: string,
  caller: RequestContext,
): Promise<ApiError> {
  if (!isAuthorized(caller, "DELETE", "GROUP", groupId)) {
    return { error: "GROUP_AUTHORIZATION_FAILED", message: null };
  }

  const outcome = await runGroupRequest<OperationOutcome>(broker, groupId, {
    run: (context, to) => {
      if (context.state.groups.get(groupId)?.type === "share")
        deleteShareGroup(context, groupId, to);
      else context.step.reply(to, { error: deleteGroup(context, groupId), message: null });
    },
    errorResponse: (error) => ({ error, message: null }),
  });
  const results = "error" in outcome ? [outcome] : outcome;
  for (const result of results) if (result.error !== "NONE") return result;

  caller.guard.auditChanges(caller, [
    { what: "group", name: groupId, before: "Empty", after: null },
  ]);
  return { error: "NONE", message: null };
}
