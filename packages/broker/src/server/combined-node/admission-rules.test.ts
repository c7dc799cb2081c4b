import assert from "node:assert/strict";
import { test } from "node:test";
import { ZERO_UUID } from "@naru/protocol";
import { admissionStep } from "./admission-rules.ts";

const NOW = 100_000;
const replica = (replicaId: number, replicaDirectoryId: string, changes = {}) => ({
  replicaId,
  replicaDirectoryId,
  logEndOffset: 50,
  lastFetchTimestamp: NOW,
  lastCaughtUpTimestamp: NOW,
  ...changes,
});
type Replica = ReturnType<typeof replica>;

const silent = { lastFetchTimestamp: NOW - 5_001 };
const [own, leader, follower] = [replica(1, "new"), replica(2, "b"), replica(3, "c")];
const lost = replica(1, "old", silent);
const fixed = [1, 2, 3].map((id) => replica(id, ZERO_UUID));

const cases: [string, Replica[], Replica[], RegExp][] = [
  ["a voter that has caught up is done", [own, leader, follower], [], /done/],
  ["a voter that lags waits", [{ ...own, logEndOffset: 49 }, leader], [], /not caught up/],
  ["a controller that has not fetched waits", [leader], [], /not caught up/],
  ["an observer that lags is not added", [leader], [{ ...own, logEndOffset: 49 }], /not caught up/],
  ["an observer that has caught up is added", [leader, follower], [own], /add/],
  ["the voter of a lost disk is removed first", [lost, leader, follower], [own], /remove.*old/],
  [
    "a lost voter is kept until its replacement fetches",
    [lost, leader, follower],
    [],
    /not caught up/,
  ],
  [
    "a lost voter that the leader has never seen is removed",
    [{ ...lost, lastFetchTimestamp: -1 }, leader, follower],
    [own],
    /remove/,
  ],
  [
    "a running voter with the same node ID is not replaced",
    [{ ...lost, lastFetchTimestamp: NOW - 5_000 }, leader, follower],
    [own],
    /Another controller with node ID 1/,
  ],
  [
    "a voter is not removed if the rest would have no majority",
    [lost, leader, { ...follower, ...silent }],
    [own],
    /needs a majority/,
  ],
  ["a static voter is matched by its node ID", fixed, [], /done/],
  ["a static quorum adds no voter", fixed.slice(1), [own], /not in controller.quorum.voters/],
];

for (const [name, voters, observers, expected] of cases) {
  test(name, () => {
    const candidate = { nodeId: 1, directoryId: "new", caughtUpOffset: 50 };
    const step = admissionStep(candidate, { leaderId: 2, voters, observers });
    assert.match(JSON.stringify(step), expected);
  });
}
