import type { GroupRequest } from "../coordinator/group/group-coordinator.ts";
import { LaterResponse } from "../network/later-response.ts";
import type { ApiBroker } from "./api-broker.ts";

/**
 * Sends a request to the shard of a group. The response to JoinGroup comes when all members have
 * joined.
 */
export function askGroup<Response>(
  { groups }: Pick<ApiBroker, "groups">,
  groupId: string,
  request: Omit<GroupRequest<Response>, "done">,
): LaterResponse<Response> {
  const later = new LaterResponse<Response>();
  groups.shards.run(groupId, { ...request, done: (response) => later.resolve(response) });
  return later;
}
