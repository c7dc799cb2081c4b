import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cluster } from "@naru/client/tools";
import { Reader } from "@naru/protocol";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { ClusterState } from "../state/cluster-state.ts";
import { GroupState } from "../state/group-state.ts";
import { readCommittedOffsets } from "./committed-offsets.ts";
import { Poll } from "./poll.ts";

// Naru's broker rejects such a commit, so the coordinator is scripted.
test("an offset above 2^53 does not hide other groups or mark the broker as unreachable", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const requestNode = async (
    _: number,
    __: unknown,
    { groups }: { groups: { groupId: string }[] },
  ): Promise<object> => {
    if (groups.some(({ groupId }) => groupId === "huge"))
      new Reader(new Uint8Array(8).fill(0x7f)).int64("committedOffset");
    return {
      isBatched: true,
      groups: groups.map(({ groupId }) => ({ groupId, errorCode: 0, topics: [] })),
    };
  };
  const clusterState = new ClusterState();
  for (const id of ["huge", "plain"])
    clusterState.groups.set(id, Object.assign(new GroupState(id, 0), { coordinatorId: 1 }));
  const coordinators = { requireListed: async () => {} };
  const cluster = { runtime, requestNode, coordinators } as unknown as Cluster;
  const poll = new Poll({
    cluster,
    clusterState,
    signal: new AbortController().signal,
    isFirst: true,
    intervalMs: 1,
    lateAfterMs: 1,
    onDenied: assert.fail,
  });
  await runtime.run(readCommittedOffsets(poll));
  assert.deepEqual(
    Array.from(clusterState.groups.values(), ({ hasFetchedOffsets }) => hasFetchedOffsets),
    [false, true],
  );
  assert.equal(poll.isUnreachable(1), false);
});
