import type { GroupRequest, RequestingMember } from "../coordinator/group/group-coordinator.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import type { ApiBroker } from "./api-broker.ts";

/**
 * Sends a request to the group's coordinator shard. A JoinGroup response is deferred until all
 * members have joined.
 */
export function sendGroupRequest<Response>(
  { groups }: Pick<ApiBroker, "groups">,
  groupId: string,
  request: Omit<GroupRequest<Response>, "done">,
): DeferredResponse<Response> {
  const deferredResponse = new DeferredResponse<Response>();
  groups.shards.run(groupId, {
    ...request,
    done: (response) => deferredResponse.resolve(response),
  });
  return deferredResponse;
}

/** Like `sendGroupRequest`, for a handler that awaits the result. */
export function runGroupRequest<Response>(
  { groups }: Pick<ApiBroker, "groups">,
  groupId: string,
  request: Omit<GroupRequest<Response>, "done">,
): Promise<Response> {
  return new Promise((resolve) => {
    groups.shards.run(groupId, { ...request, done: resolve });
  });
}

/** Like `sendGroupRequest`, for a join or a heartbeat. */
export function sendMemberRequest<Response>(
  broker: Pick<ApiBroker, "groups" | "config">,
  member: RequestingMember,
  request: Omit<GroupRequest<Response>, "done">,
): DeferredResponse<Response> {
  if (!broker.config().naruGroupRemoveDisconnectedMembers)
    return sendGroupRequest(broker, member.groupId, request);

  const deferredResponse = new DeferredResponse<Response>();
  broker.groups.runMemberRequest(member, {
    ...request,
    done: (response) => deferredResponse.resolve(response),
  });
  return deferredResponse;
}
