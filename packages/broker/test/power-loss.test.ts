import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Guarantees, runWorkload, machineOf, startAt } from "./crash-workload.ts";
import { crashAt } from "./crash-runs.ts";

/**
 * Crashes at every disk call while the data directory is created, and then at every 13th. The slow
 * test covers all calls.
 */
const EVERY_CALL_UNTIL = 24;
const STRIDE = 13;

// Goal: no acknowledged write is lost, and the broker always restarts.
// Method: cut the power before one disk call of the workload, restart on the resulting disk, and
// compare its data with the acknowledgements.
test("acknowledged writes survive a power loss", { timeout: 60_000 }, async () => {
  let crashes = 0;
  for (let call = 1; ; call += call < EVERY_CALL_UNTIL ? 1 : STRIDE) {
    if ((await crashAt(call, { outcomes: 1 })) === "lived on") break;
    crashes += 1;
  }
  assert.ok(crashes > 50, `${crashes} crashes`);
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
    const start = startAt(machine).then((broker) => broker.close());
    await sim.run(start).catch(() => {});
    machine.crash();
  }
  machine = machineOf(sim, machine.disk.crash(), "last life");
  const broker = await sim.run(startAt(machine));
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
