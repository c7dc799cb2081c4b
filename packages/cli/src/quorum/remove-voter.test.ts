// Naru has no Raft, so these tests script the quorum that a real controller reports.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { QuorumInfo, RaftVoter } from "@naru/client";
import { ProtocolError } from "@naru/protocol";
import { CommandRig, ownerOf } from "../command.fixture.ts";

interface Removal {
  /** Time since the last fetch of voters 100, 101 and so on. Null if a voter has never fetched. */
  readonly silentMs: readonly (number | null)[];
  readonly metadataVersion?: number;
  readonly unregisterError?: "CONTROLLER_ID_NOT_REGISTERED" | "CLUSTER_AUTHORIZATION_FAILED";
}

function replica(replicaId: number, silentMs: number | null): QuorumInfo["voters"][number] {
  const timeMs = silentMs === null ? undefined : 50_000 - silentMs;
  return {
    replicaId,
    replicaDirectoryId: `directory-${replicaId}`,
    logEndOffset: 9,
    lastFetchTimestamp: timeMs,
    lastCaughtUpTimestamp: timeMs,
  };
}

/** Scripts the quorum, and returns the list to which its changes are appended. */
function script(
  t: TestContext,
  { silentMs, metadataVersion = 33, unregisterError }: Removal,
): string[] {
  const changes: string[] = [];
  const voters = silentMs.map((ms, index) => replica(100 + index, ms));
  const methods = {
    describeMetadataQuorum: async (): Promise<QuorumInfo> => ({
      leaderId: 100,
      leaderEpoch: 4,
      highWatermark: 9,
      voters,
      observers: [replica(1, 0)],
      nodes: [],
    }),
    describeFeatures: async () => ({
      features: [{ name: "metadata.version", finalizedLevel: metadataVersion }],
    }),
    removeRaftVoter: async (
      { voterId, voterDirectoryId }: RaftVoter,
      options: { clusterId: string },
    ) => {
      assert.match(options.clusterId, /^[\w-]{22}$/);
      changes.push(`remove ${voterId} ${voterDirectoryId}`);
    },
    unregisterController: async (id: number) => {
      if (unregisterError !== undefined) throw new ProtocolError(unregisterError, "Rejected.");
      changes.push(`unregister ${id}`);
    },
  };

  for (const [name, method] of Object.entries(methods))
    t.mock.method(ownerOf(name), name as keyof typeof methods, method);
  return changes;
}

const REMOVE = "remove 102 directory-102";
const UNREGISTER = "unregister 102";
const cases: [name: string, Removal, code: number, output: RegExp, changes: string[]][] = [
  [
    "removes and unregisters an offline voter",
    { silentMs: [0, 2_000, null] },
    0,
    /voters are 100, 101.\nUnregistered controller 102/,
    [REMOVE, UNREGISTER],
  ],
  [
    "keeps a running controller registered",
    { silentMs: [0, 500, 700] },
    0,
    /Stop controller 102/,
    [REMOVE],
  ],
  [
    "does not unregister before metadata.version 33",
    { silentMs: [0, 500, null], metadataVersion: 32 },
    0,
    /100, 101.\n$/,
    [REMOVE],
  ],
  ["keeps a majority running", { silentMs: [0, 2_001, 700] }, 1, /only 1 of the 2/, []],
  ["unregisters a former voter", { silentMs: [0] }, 0, /^Unregistered/, [UNREGISTER]],
  [
    "rejects an unknown node",
    { silentMs: [0], unregisterError: "CONTROLLER_ID_NOT_REGISTERED" },
    1,
    /102 is not a voter/,
    [],
  ],
  [
    "reports a failure to unregister",
    { silentMs: [0], unregisterError: "CLUSTER_AUTHORIZATION_FAILED" },
    1,
    /Rejected/,
    [],
  ],
];

for (const [name, removal, code, output, expected] of cases) {
  test(`quorum remove ${name}`, async (t) => {
    const rig = await CommandRig.startCluster("");
    const changes = script(t, removal);
    const result = await rig.line("quorum remove 102 --controllers localhost:9093");

    assert.match(result.out + result.err, output);
    assert.equal(result.code, code);
    assert.deepEqual(changes, expected);
  });
}
