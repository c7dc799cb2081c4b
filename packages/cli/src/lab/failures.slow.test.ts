// Goal: the four failure scenarios have the outcomes that Kafka's semantics predict. Method: run
// the lab's trials on three brokers in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import * as lab from "@naru/lab/tools";
import { naruBrokerSettings } from "../local-cluster/broker-programs.ts";
import { settingsInArgument } from "./user-settings.ts";
import { simulatedStage } from "./simulated-stage.ts";

const KILL_COUNT = 100;
const { signal } = new AbortController();

interface Variation {
  readonly seed?: number;
  readonly naruDefaults?: boolean;
  readonly change?: Partial<lab.FailingCluster>;
}

async function fail(
  name: lab.FailureName,
  argLine: string,
  { seed = 1, naruDefaults, change }: Variation = {},
) {
  const settings = lab.layeredSettings(
    `partitions=3 ${argLine}`.trim().split(" ").flatMap(settingsInArgument),
  );
  const plan = { settings, signal, chance: (seed * 0.618) % 1, onLeftover() {} };
  const { gapSeconds, audit } = await simulatedStage(naruBrokerSettings({ naruDefaults })).run(
    { seed, brokerSettings: {} },
    (cluster) => lab.runTrial(lab.failures[name], { ...plan, cluster: { ...cluster, ...change } }),
  );
  return { gapSeconds, ...audit };
}

function between(found: number | undefined, low: number, high: number): void {
  assert.ok(
    found !== undefined && found >= low && found <= high,
    `found ${found}, expected ${low} to ${high}`,
  );
}

test("leader killed: acks=1 loses records in some of 100 kills", async () => {
  for (const seed of lab.indexes(KILL_COUNT)) {
    const { lostSeconds = 0 } = await fail("leader killed", "partitions=1 acks=1", { seed });
    if (lostSeconds > 0) return between(lostSeconds, 0.001, 0.05);
  }
  assert.fail("no kill lost a record");
});

test("leader killed: acks=all loses no records, and writes resume after the broker session expires", async () => {
  for (const seed of lab.indexes(bySize({ small: 1, medium: 20, large: KILL_COUNT }))) {
    const { gapSeconds, lostCount, doubledCount, reorderedCount } = await fail(
      "leader killed",
      "partitions=1",
      { seed },
    );
    assert.deepEqual([lostCount, doubledCount, reorderedCount], [0, 0, 0], `seed ${seed}`);
    between(gapSeconds, 6.9, 12);
  }
});

const outcomes: readonly (readonly [
  lab.FailureName,
  string,
  lost: [number, number],
  gap: [number, number],
])[] = [
  ["one broker left", "", [29, 30.5], [60, 65]],
  ["one broker left", "min.insync.replicas=2", [0, 0], [30, 45]],
  ["one broker left", "unclean.leader.election.enable=true", [29.5, 34], [0, 12]],
  ["power cut", "", [29, 30.5], [10, 15]],
  ["power cut", "log.flush.interval.messages=1", [0, 0], [10, 15]],
  ["consumer killed", "session.timeout.ms=6000", [0, 0], [3, 10]],
  ["consumer killed", "", [0, 0], [42, 49]],
  ["consumer killed", "group.protocol=consumer session.timeout.ms=6000", [0, 0], [40, 56]],
];

for (const [name, argLine, lost, gap] of outcomes) {
  test(`${name} with ${argLine || "defaults"}: loses ${lost[0]} s of records, and the outage is under ${gap[1]} s`, async () => {
    const { lostSeconds, gapSeconds } = await fail(name, argLine);
    between(lostSeconds, ...lost);
    between(gapSeconds, ...gap);
  });
}

test("manual commits cause fewer duplicates than auto-commit when a consumer is killed", async () => {
  const automatic = await fail("consumer killed", "session.timeout.ms=6000");
  const manual = await fail("consumer killed", "session.timeout.ms=6000 enable.auto.commit=false");
  between(automatic.doubledCount, 2, 26);
  between(manual.doubledCount, 0, 1);
});

test("with Naru's defaults a power cut loses nothing, and a killed leader is replaced at once", async () => {
  assert.equal((await fail("power cut", "", { naruDefaults: true })).lostCount, 0);
  between((await fail("leader killed", "", { naruDefaults: true })).gapSeconds, 0, 3);
});

test("a cluster that never recovers reports an outage but no loss count", async () => {
  const { gapSeconds, lostCount } = await fail("power cut", "", {
    change: { start: async () => {} },
  });
  between(gapSeconds, 130, 131);
  assert.equal(lostCount, undefined);
});

test("stopped brokers are restarted when a trial fails", async () => {
  const started: number[] = [];
  const change = {
    losePower: () => assert.fail("the user's command failed"),
    start: async (id: number) => void started.push(id),
  };
  await assert.rejects(fail("one broker left", "", { change }), /command failed/);
  assert.deepEqual(started, [2, 3]);
});
