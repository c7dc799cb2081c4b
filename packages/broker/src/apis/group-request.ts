import type { GroupRequest } from "../coordinator/group/group-coordinator.ts";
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
  const later = new DeferredResponse<Response>();
  groups.shards.run(groupId, { ...request, done: (response) => later.resolve(response) });
  return later;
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
