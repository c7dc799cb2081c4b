import assert from "node:assert/strict";
import { test } from "node:test";
import type { QuorumView } from "../quorum-monitor.ts";
import { RESTART_GRACE_MS, restartStep, type ControllerHealth } from "./restart-rules.ts";

/** Each character is a voter, from ID 1: "+" is in sync, and "-" is not. */
function quorumOf(states: string, other: Partial<QuorumView> = {}): QuorumView {
  const voters = states.split("").map((state, index) => ({
    nodeId: index + 1,
    isInSync: state === "+",
    lagRecords: 0,
    address: "",
  }));
  return { voters, leaderTimeMs: 0, ageMs: 0, leaderTenureMs: 60_000, ...other };
}

const replaced: ControllerHealth = {
  nodeId: 1,
  hasStarted: true,
  idleMs: 0,
  unresponsiveMs: 0,
  recentHangCount: 0,
  hasNewStores: true,
  quorum: quorumOf("+++"),
  reachableIds: [1, 2, 3, 4, 5],
};

function silent(ms: number): Partial<ControllerHealth> {
  return { hasNewStores: false, quorum: undefined, idleMs: ms, unresponsiveMs: ms };
}

const cases: readonly (readonly [string, Partial<ControllerHealth>, string])[] = [
  ["healthy", { hasNewStores: false }, "none"],
  ["briefly silent", silent(29_999), "none"],
  ["hung", silent(30_000), "restart hang"],
  ["responding without a leader", { ...silent(1e9), unresponsiveMs: 0 }, "none"],
  ["starting slowly", { ...silent(119_999), hasStarted: false }, "none"],
  ["never starting", { ...silent(120_000), hasStarted: false }, "restart hang"],
  ["slow again", { ...silent(119_999), recentHangCount: 2 }, "none"],
  ["hung many times", { ...silent(960_000), recentHangCount: 99 }, "restart hang"],
  ["new stores", {}, "restart certificate"],
  ["one of three down", { quorum: quorumOf("++-") }, "wait majority"],
  ["one of four down", { quorum: quorumOf("+++-") }, "wait majority"],
  ["one of five down", { quorum: quorumOf("++++-") }, "restart certificate"],
  ["two voters", { quorum: quorumOf("++") }, "wait majority"],
  ["a peer rejects connections", { reachableIds: [2] }, "wait majority"],
  ["working in an unknown quorum", { quorum: undefined }, "wait majority"],
  ["idle in an unknown quorum", { quorum: undefined, idleMs: 30_000 }, "restart certificate"],
  ["another voter's turn", { nodeId: 2 }, "wait turn"],
  ["not a voter", { nodeId: 4 }, "restart certificate"],
  ["an outdated description", { quorum: quorumOf("+++", { ageMs: 45_000 }) }, "wait turn"],
  ["a new leader", { quorum: quorumOf("+++", { leaderTenureMs: 4_999 }) }, "wait turn"],
];

for (const [name, health, expected] of cases) {
  test(`${name}: ${expected}`, () => {
    assert.equal(Object.values(restartStep({ ...replaced, ...health })).join(" "), expected);
  });
}

test("every voter gets a turn, and has exited before another one may restart", () => {
  const lastMs = new Map<number, number>();

  for (let leaderTimeMs = 0; leaderTimeMs < 100_000; leaderTimeMs += 100) {
    const quorum = quorumOf("+++", { leaderTimeMs });
    for (const nodeId of [1, 2, 3]) {
      if (restartStep({ ...replaced, nodeId, quorum }).action !== "restart") continue;
      for (const [id, ms] of lastMs)
        assert.ok(id === nodeId || leaderTimeMs - ms > RESTART_GRACE_MS);
      lastMs.set(nodeId, leaderTimeMs);
    }
  }

  assert.equal(lastMs.size, 3);
});
