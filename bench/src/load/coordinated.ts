import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";

const LIMIT_MS = 30_000;
const FIND_VERSION = 4;
const FETCH_OFFSETS_VERSION = 8;

/** Waits until the group's coordinator is ready. The first request creates the offsets topic. */
export function untilCoordinated(connection: WireConnection, groupId: string): Promise<true> {
  return until(`the coordinator of ${groupId}`, LIMIT_MS, async () => {
    const draft = { keyType: 0, coordinatorKeys: [groupId] };
    const found = await connection.response(calls.findCoordinator, FIND_VERSION, draft);
    if (found.coordinators[0]!.errorCode !== 0) return undefined;
    const groups = [{ groupId, topics: [] }];
    const offsets = await connection.response(calls.offsetFetch, FETCH_OFFSETS_VERSION, { groups });
    return offsets.groups[0]!.errorCode === 0 ? true : undefined;
  });
}
