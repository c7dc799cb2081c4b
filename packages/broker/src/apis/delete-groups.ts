// DeleteGroups, api key 42, versions 0-2.
//   v2  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeDeleteGroupsRequest,
  encodeDeleteGroupsResponse,
  type DeleteGroupsRequest,
  type DeleteGroupsResponseDraft,
} from "@naru/protocol/messages/delete-groups";
import { deleteGroup } from "../coordinator/group/requests/delete-group.ts";
import { deleteShareGroup } from "../coordinator/group/share/share-offsets.ts";
import type { OperationOutcome } from "../coordinator/group/share/operation-effect.ts";
import { may } from "../security/access.ts";
import { inHandler } from "../security/needs.ts";
import type { Api, RequestContext } from "./api.ts";
import { runGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Removes groups without members, with their offsets. */
export function deleteGroupsApi(
  broker: Pick<ApiBroker, "groups">,
): Api<DeleteGroupsRequest, DeleteGroupsResponseDraft> {
  return {
    key: 42,
    name: "DeleteGroups",
    minVersion: 0,
    maxVersion: 2,
    needs: [inHandler("DELETE", "GROUP")],
    decode: decodeDeleteGroupsRequest,
    handle: async ({ groupsNames }, context) => {
      const results = await Promise.all(
        groupsNames.map(async (groupId) => ({
          groupId,
          errorCode: codeOf(await deleteOne(broker, groupId, context)),
        })),
      );
      return { throttleTimeMs: 0, results };
    },
    encode: encodeDeleteGroupsResponse,
    failed: ({ groupsNames }, error) => ({
      throttleTimeMs: 0,
      results: groupsNames.map((groupId) => ({ groupId, errorCode: codeOf(error) })),
    }),
  };
}

async function deleteOne(
  broker: Pick<ApiBroker, "groups">,
  groupId: string,
  caller: RequestContext,
): Promise<ErrorName> {
  if (!may(caller, "DELETE", "GROUP", groupId)) return "GROUP_AUTHORIZATION_FAILED";
  const outcome = await runGroupRequest<OperationOutcome>(broker, groupId, {
    run: (context, to) => {
      if (context.state.groups.get(groupId)?.type === "share")
        deleteShareGroup(context, groupId, to);
      else context.step.reply(to, { error: deleteGroup(context, groupId), message: null });
    },
    failed: (error) => ({ error, message: null }),
  });
  const result = "error" in outcome ? outcome : outcome.find(({ error }) => error !== "NONE");
  const response = result?.error ?? "NONE";
  if (response === "NONE") {
    caller.guard.changed(caller, [{ what: "group", name: groupId, before: "Empty", after: null }]);
  }
  return response;
}
