// The expected changes follow the rules of Kafka's PartitionChangeBuilder and KIP-966.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { partitionChange, type PartitionTarget } from "./partition-change.ts";

const RECOVERED = 0;
const RECOVERING = 1;

const healthy: PartitionImage = {
  replicas: [1, 2, 3],
  directories: ["a", "b", "c"],
  adding: [],
  removing: [],
  leader: 1,
  isr: [1, 2, 3],
  elr: [],
  lastKnownElr: [],
  leaderRecoveryState: "RECOVERED",
  leaderEpoch: 0,
  partitionEpoch: 0,
  unknownTags: [],
};

interface Case {
  /** The differences from the healthy partition. */
  readonly before?: Partial<PartitionImage>;
  readonly target: PartitionTarget;
  readonly offline?: readonly number[];
  readonly uncleanElection?: boolean;
  readonly change: ReturnType<typeof partitionChange>;
}

/** Defines a test for each case, with min.insync.replicas=2. */
function testCases({ elrEnabled }: { elrEnabled: boolean }, cases: Record<string, Case>): void {
  for (const [title, each] of Object.entries(cases)) {
    test(title, () => {
      const { before, target, offline = [], uncleanElection = false } = each;
      const partition = { ...healthy, ...before };
      const isAcceptable = (replica: number): boolean => !offline.includes(replica);
      const rules = { isAcceptable, elrEnabled, uncleanElection, minIsr: 2 };
      assert.deepEqual(partitionChange(partition, target, rules), each.change);
    });
  }
}

describe("without eligible leader replicas", () => {
  testCases(
    { elrEnabled: false },
    {
      "an unchanged partition needs no record": { target: { isr: [1, 2, 3] }, change: undefined },
      "shrinking the ISR keeps the leader epoch": { target: { isr: [1] }, change: { isr: [1] } },
      "replacing an ISR member is a change": {
        before: { isr: [1, 2] },
        target: { isr: [1, 3] },
        change: { isr: [1, 3] },
      },
      "a leader that is not the preferred replica stays": {
        before: { leader: 3 },
        target: { isr: [1, 2, 3] },
        change: undefined,
      },
      "the next leader is chosen in assignment order": {
        target: { isr: [3, 2] },
        change: { leader: 2, isr: [3, 2] },
      },
      "an offline ISR member is not elected": {
        target: { isr: [2, 3] },
        offline: [2],
        change: { leader: 3, isr: [2, 3] },
      },
      "a preferred election moves leadership to the first replica": {
        before: { leader: 3 },
        target: { isr: [1, 2, 3], isPreferredElection: true },
        change: { leader: 1 },
      },
      "a preferred election keeps the leader if the first replica is out of sync": {
        before: { leader: 3, isr: [2, 3] },
        target: { isr: [2, 3], isPreferredElection: true },
        change: undefined,
      },
      "the last ISR member stays in the ISR of a leaderless partition": {
        before: { isr: [1] },
        target: { isr: [] },
        offline: [1],
        change: { leader: -1 },
      },
      "an unclean election shrinks the ISR to the first online replica": {
        before: { isr: [1] },
        target: { isr: [] },
        offline: [1, 2],
        uncleanElection: true,
        change: { leader: 3, isr: [3], leaderRecoveryState: RECOVERING },
      },
      "an unclean election records the ISR even if it is unchanged": {
        before: { leader: -1, isr: [1], leaderRecoveryState: "RECOVERING" },
        target: { isr: [] },
        uncleanElection: true,
        change: { leader: 1, isr: [1] },
      },
      "an unclean election needs an online replica": {
        before: { isr: [1] },
        target: { isr: [] },
        offline: [1, 2, 3],
        uncleanElection: true,
        change: { leader: -1 },
      },
      "an unclean election that keeps the leader changes nothing": {
        target: { isr: [] },
        uncleanElection: true,
        change: undefined,
      },
      "a clean election takes precedence over an unclean one": {
        target: { isr: [3] },
        offline: [1],
        uncleanElection: true,
        change: { leader: 3, isr: [3] },
      },
      "a leader's recovery is recorded": {
        before: { isr: [1], leaderRecoveryState: "RECOVERING" },
        target: { isr: [1], leaderRecoveryState: "RECOVERED" },
        change: { leaderRecoveryState: RECOVERED },
      },
      "a leftover ELR and last known leader are cleared, and not elected": {
        before: { leader: -1, isr: [], elr: [2], lastKnownElr: [1] },
        target: { isr: [] },
        change: { eligibleLeaderReplicas: [], lastKnownElr: [] },
      },
    },
  );
});

describe("with eligible leader replicas", () => {
  const leaderless = { leader: -1, isr: [], lastKnownElr: [1] };
  testCases(
    { elrEnabled: true },
    {
      "the ELR stays empty while the ISR has min.insync.replicas members": {
        target: { isr: [1, 2] },
        change: { isr: [1, 2] },
      },
      "replicas that leave a smaller ISR join the ELR": {
        before: { isr: [1, 2] },
        target: { isr: [1] },
        change: { isr: [1], eligibleLeaderReplicas: [2] },
      },
      "the ELR is cleared when the ISR is large enough again": {
        before: { isr: [1], elr: [2] },
        target: { isr: [1, 3] },
        change: { isr: [1, 3], eligibleLeaderReplicas: [] },
      },
      "a replica leaves the ELR after an unclean shutdown": {
        before: { isr: [1], elr: [2, 3] },
        target: { isr: [1], uncleanReplicas: [2] },
        change: { eligibleLeaderReplicas: [3] },
      },
      "an ISR member is elected before an ELR member": {
        target: { isr: [3] },
        change: { leader: 3, isr: [3], eligibleLeaderReplicas: [1, 2] },
      },
      "no ELR member or last known leader is elected while the ISR has a member": {
        before: { ...leaderless, isr: [3], elr: [2] },
        target: { isr: [3] },
        offline: [3],
        change: undefined,
      },
      "the last ISR member moves to the ELR, and becomes the last known leader": {
        before: { isr: [1], elr: [2] },
        target: { isr: [] },
        offline: [1, 2],
        change: { leader: -1, isr: [], eligibleLeaderReplicas: [2, 1], lastKnownElr: [1] },
      },
      "a last known leader that is already recorded is not repeated": {
        before: { isr: [1], lastKnownElr: [1] },
        target: { isr: [] },
        offline: [1],
        change: { leader: -1, isr: [], eligibleLeaderReplicas: [1] },
      },
      "the last known leader is kept when the ISR of a leaderless partition empties": {
        before: { ...leaderless, isr: [3] },
        target: { isr: [] },
        offline: [3],
        change: { isr: [], eligibleLeaderReplicas: [3] },
      },
      "the last known leader is kept when a partition with an ISR loses its leader": {
        before: { lastKnownElr: [1] },
        target: { isr: [1, 2, 3] },
        offline: [1, 2, 3],
        change: { leader: -1 },
      },
      "an ELR member is elected cleanly, and moves to the ISR": {
        before: { ...leaderless, replicas: [1, 2, 0], elr: [0, 2] },
        target: { isr: [] },
        offline: [2],
        change: { leader: 0, isr: [0], eligibleLeaderReplicas: [2], lastKnownElr: [] },
      },
      "the last known leader is elected uncleanly once the ISR and the ELR are empty": {
        before: { ...leaderless, lastKnownElr: [2] },
        target: { isr: [] },
        change: { leader: 2, isr: [2], lastKnownElr: [], leaderRecoveryState: RECOVERING },
      },
      "the last known leader is not elected while the ELR has a member": {
        before: { ...leaderless, elr: [2] },
        target: { isr: [] },
        offline: [2],
        change: undefined,
      },
      "the last known leader is not elected while an ISR member is offline": {
        before: { ...leaderless, isr: [3] },
        target: { isr: [3] },
        offline: [3],
        change: undefined,
      },
      "the last known leader is not elected while it is offline": {
        before: leaderless,
        target: { isr: [] },
        offline: [1],
        change: undefined,
      },
      "no replica is elected from several last known ELR members": {
        before: { ...leaderless, lastKnownElr: [1, 2] },
        target: { isr: [] },
        change: undefined,
      },
      "no replica is elected without a last known leader": {
        before: { ...leaderless, lastKnownElr: [] },
        target: { isr: [] },
        change: undefined,
      },
      "an unclean election clears the ELR": {
        before: { ...leaderless, lastKnownElr: [], elr: [1] },
        target: { isr: [] },
        offline: [1],
        uncleanElection: true,
        change: {
          leader: 2,
          isr: [2],
          eligibleLeaderReplicas: [],
          leaderRecoveryState: RECOVERING,
        },
      },
      "a partition that keeps its leader clears the last known leader": {
        before: { lastKnownElr: [2] },
        target: { isr: [1, 2, 3] },
        change: { lastKnownElr: [] },
      },
    },
  );
});

describe("in a reassignment", () => {
  const done = { addingReplicas: [], removingReplicas: [] };
  const grown = { replicas: [1, 2, 3, 4], directories: ["a", "b", "c", "d"] };
  const onlyFirst = { replicas: [1], directories: ["a"] };
  testCases(
    { elrEnabled: true },
    {
      "adding a replica keeps the leader epoch": {
        target: { isr: [1, 2, 3], placement: { ...grown, adding: [4], removing: [3] } },
        change: { ...grown, addingReplicas: [4], removingReplicas: [3] },
      },
      "removing a follower sets the leader again, which bumps the leader epoch": {
        before: { isr: [1, 2], adding: [3], removing: [2] },
        target: { isr: [1, 2, 3] },
        change: { ...done, replicas: [1, 3], directories: ["a", "c"], isr: [1, 3], leader: 1 },
      },
      "removing the leader elects a remaining replica": {
        before: { isr: [1, 2], adding: [3], removing: [1] },
        target: { isr: [1, 2, 3] },
        change: { ...done, replicas: [2, 3], directories: ["b", "c"], isr: [2, 3], leader: 2 },
      },
      "a removed replica does not join the ELR": {
        target: { isr: [1], placement: { ...onlyFirst, adding: [], removing: [] } },
        change: { ...onlyFirst, isr: [1], leader: 1 },
      },
    },
  );
});
