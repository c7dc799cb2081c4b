import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Guarantees, runWorkload, machineOf, startBrokerOn } from "./crash-workload.ts";
import { crashAt, failSync } from "./crash-runs.ts";

const STRIDE = bySize({ small: 97, medium: 3, large: 1 });
/** Number of random losses of unsynced data that are checked after each crash. */
const OUTCOMES = bySize({ small: 1, medium: 1, large: 4 });
/** The disk calls at which a second crash interrupts the recovery from the first. */
const CRASHES_AGAIN = [9, 25, 40, 55, 70, 90, 115];

// Goal: no acknowledged write is lost, and the broker always restarts.
// Method: cut the power before one disk call of the workload, restart on the resulting disk, and
// compare its data with the acknowledgements.
test("acknowledged writes survive a power loss", async () => {
  let call = 1;
  while ((await crashAt(call, { outcomes: OUTCOMES })) !== "lived on") call += STRIDE;
  assert.ok(call > 700, `the workload ended before disk call ${call}`);
});

test("a second power loss during recovery loses no acknowledged write", async () => {
  const stride = bySize({ small: 500, medium: 15, large: 5 });
  for (let call = 60, turn = 0; ; call += stride, turn += 1) {
    const crashAgainAt = CRASHES_AGAIN[turn % CRASHES_AGAIN.length]!;
    if ((await crashAt(call, { outcomes: 2, crashAgainAt })) === "lived on") break;
  }
});

test("a restart after any failed sync makes the data durable", async () => {
  let syncNumber = 1;
  while ((await failSync(syncNumber)) === "failed") syncNumber += STRIDE;
  assert.ok(syncNumber > 100, `${syncNumber} syncs`);
});

test("the same seed produces the same trace for a broker and its clients", async () => {
  const histories = [];
  for (let run = 0; run < 2; run += 1) {
    const sim = simulatedRuntime({ seed: "twice" });
    await sim.run(
      runWorkload(sim, machineOf(sim, sim.node("broker").disk, "first life"), new Guarantees()),
    );
    histories.push({ hash: sim.trace.hash(), events: sim.trace.count });
  }
  assert.deepEqual(histories[0], histories[1]);
  assert.ok(histories[0]!.events > 1_000);
});

// Goal: repeated crashes do not accumulate files.
// Method: crash twenty startups, each a few disk calls later than the last, then start normally.
test("a crash loop leaves no extra files", { timeout: 60_000 }, async () => {
  const sim = simulatedRuntime({ seed: "crash loop" });
  let machine = machineOf(sim, sim.node("broker").disk, "first life");
  await sim.run(runWorkload(sim, machine, new Guarantees()));
  const before = filesOf(machine);
  for (let life = 0; life < 20; life += 1) {
    machine = machineOf(sim, machine.disk.crash(), `life ${life}`);
    machine.disk.crashAt(12 * life + 7);
    const start = startBrokerOn(machine).then((broker) => broker.close());
    await sim.run(start).catch(() => {});
    machine.crash();
  }
  machine = machineOf(sim, machine.disk.crash(), "last life");
  const broker = await sim.run(startBrokerOn(machine));
  await sim.run(broker.close());
  const after = filesOf(machine);
  // Recovery may have removed damaged files, but there must be no new files.
  const known = new Set(before);
  const isNew = (path: string): boolean => !known.has(path) && !path.includes("__cluster");
  assert.deepEqual(after.filter(isNew), []);
});

function filesOf({ disk }: { disk: ReturnType<typeof machineOf>["disk"] }): string[] {
  const paths: string[] = [];
  const visit = (directory: string): void => {
    for (const { name, kind } of disk.list(directory)) {
      if (kind === "folder") visit(`${directory}/${name}`);
      else paths.push(`${directory}/${name}`);
    }
  };
  visit("/data");
  return paths;
}
