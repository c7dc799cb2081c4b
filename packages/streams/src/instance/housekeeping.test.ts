// The tasks and the admin client are scripted, so that a test decides when each task is assigned.
import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { streamsSettings } from "../options/streams-options.ts";
import { MemoryStorage } from "../state/storage.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { startHousekeeping } from "./housekeeping.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { LocalTasks } from "./local-tasks.ts";
import { StateDirectory } from "./state-directory.ts";

const DIRECTORY = "/state/app/1";
const DELETE_MS = 3_000;
const settings = {
  ...streamsSettings({
    applicationId: "app",
    stateDir: "/state",
    stateCleanupDelayMs: 50_000,
    repartitionPurgeIntervalMs: 7_000,
  }),
  openStorage: () => new MemoryStorage(),
};

function start() {
  const sim = simulatedRuntime({ seed: 1 });
  const events: unknown[] = [];
  const committedOffsets: { topic: string; partition: number; offset: number }[] = [];
  const local = {
    tasks: new Set<string>(),
    isSettled: true,
    running: [{ committedOffsets }],
    assignor: { layout: "old" },
    onLayoutChanged: () => events.push("rebalance"),
  };
  const deleteRecords = async (records: unknown[], { signal }: { signal: AbortSignal }) => {
    await sim.clock.after(DELETE_MS, signal);
    events.push(...records);
  };
  const layout = { internal: [{ name: "repartition" }], refresh: (): unknown => undefined };
  const parts = {
    host: { settings, logger: { ...silentLogger, warn: (line: string) => events.push(line) } },
    kafka: { runtime: sim, admin: () => ({ deleteRecords }) },
    layout,
    stateDirectory: new StateDirectory(sim, settings, []),
  };

  const stop = new AbortController();
  void Promise.allSettled(
    startHousekeeping(
      parts as unknown as InstanceParts,
      local as unknown as LocalTasks,
      stop.signal,
    ),
  );
  /** Advances the time, and returns the events of that period. */
  const pass = (ms: number) => sim.run(sim.clock.after(ms).then(() => events.splice(0)));
  return { disk: sim.disk, local, layout, committedOffsets, stop, pass };
}

test("a task's files are deleted only after it has been elsewhere for the whole delay", async () => {
  const { disk, local, pass } = start();
  const names = ["0_1", "0_2", "10_12", "0_3.backup", "old_0_4", "global"];
  const deletedAfter = async (ms: number) => {
    await pass(ms);
    return names.filter((name) => disk.stat(`${DIRECTORY}/${name}`) === undefined);
  };
  for (const name of names) disk.makeFolder(`${DIRECTORY}/${name}`);
  local.tasks = new Set(["0_1", "0_2"]);
  assert.deepEqual(await deletedAfter(54_000), []);
  assert.deepEqual(await deletedAfter(2_000), ["10_12"]);

  local.tasks.delete("0_2");
  local.isSettled = false;
  assert.deepEqual(await deletedAfter(200_000), ["10_12"]);
  local.isSettled = true;
  assert.deepEqual(await deletedAfter(44_000), ["10_12"]);
  assert.deepEqual(await deletedAfter(11_000), ["0_2", "10_12"]);
});

test("a task that returns during the deletion of its files gets a new directory", async (t) => {
  const sim = simulatedRuntime({ seed: 1 });
  const remove = sim.disk.removeFolder.bind(sim.disk);
  t.mock.method(sim.disk, "removeFolder", (path: string) =>
    sim.clock.after(DELETE_MS).then(() => remove(path)),
  );
  const directory = new StateDirectory(sim, settings, []);
  sim.disk.makeFolder(`${DIRECTORY}/0_1/stale`);

  await sim.run(
    Promise.all([directory.remove("0_1"), directory.open("0_1", { name: "s" } as StoreSpec)]),
  );
  assert.deepEqual(sim.disk.list(`${DIRECTORY}/0_1`), []);
});

test("the search for an unused state directory ends after 1,024 locked ones", () => {
  const sim = simulatedRuntime({ seed: 1 });
  for (let number = 1; number <= 1_024; number += 1) {
    sim.disk.makeFolder(`/state/app/${number}`);
    sim.disk.lock(`/state/app/${number}/.lock`);
  }
  assert.throws(() => new StateDirectory(sim, settings, []), { code: "LOCKED" });
});

test("only committed records of internal topics are purged, once, and not after a stop", async () => {
  const { committedOffsets, stop, pass } = start();
  committedOffsets.push(
    { topic: "repartition", partition: 2, offset: 9 },
    { topic: "repartition", partition: 3, offset: 0 },
    { topic: "input", partition: 2, offset: 5 },
  );
  assert.deepEqual(await pass(22_000), [{ topic: "repartition", partition: 2, beforeOffset: 9 }]);

  // The next purge is in flight from 24 s to 27 s.
  committedOffsets[0]!.offset = 14;
  assert.deepEqual(await pass(4_000), []);
  stop.abort();
  assert.deepEqual(await pass(60_000), []);
});

test("a topic check rebalances only after a change, and warns once of repeated failures", async () => {
  const { local, layout, pass } = start();
  assert.deepEqual(await pass(60_000), []);
  layout.refresh = () => Promise.reject(new Error("No broker."));
  assert.deepEqual(await pass(60_000), [
    "streams: checking the topics failed and will be retried. No broker.",
  ]);
  layout.refresh = () => (local.assignor.layout = "new");
  assert.deepEqual(await pass(60_000), ["rebalance", "streams: checking the topics: recovered."]);
});
