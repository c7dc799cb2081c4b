import assert from "node:assert/strict";
import { test } from "node:test";
import { replaceFile } from "@naru/broker/tools";
import { SimulatedRandom, simulatedRuntime } from "@naru/runtime/simulated";
import { QuorumDirectory } from "./quorum-directory.ts";

const first = { nodeId: 100, port: 9093, state: "voter" } as const;
const second = { nodeId: 101, port: 9095, state: "voter" } as const;

test("clearing a quorum directory resets the plan, and deletes only the controllers' files", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { disk } = sim;
  const directory = new QuorumDirectory(disk, "/quorum");
  await sim.run(directory.save({ clusterId: "old", controllers: [first] }));
  for (const path of [directory.dataDirOf(first), "/quorum/__cluster_metadata-0", "/quorum/backup"])
    disk.makeFolder(path);
  for (const name of ["controller-100/meta.properties", "controller-100.log", "notes.txt"])
    await sim.run(replaceFile(disk, `/quorum/${name}`, Buffer.from("x")));

  await sim.run(directory.clear());
  directory.release();

  const names = disk
    .list("/quorum")
    .map(({ name }) => name)
    .filter((name) => name !== ".lock");
  assert.deepEqual(names.toSorted(), ["backup", "notes.txt", "quorum.json"]);
  assert.deepEqual(new QuorumDirectory(disk, "/quorum").plan, {
    stage: "preparing",
    clusterId: "",
    host: "",
    controllers: [],
  });
});

test("a controller stays removed after a restart, and the other controllers are unchanged", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const directory = new QuorumDirectory(sim.disk, "/quorum");
  await sim.run(directory.save({ controllers: [first, second] }));
  await sim.run(directory.saveState(101, "removed"));
  directory.release();

  const { plan } = new QuorumDirectory(sim.disk, "/quorum");
  assert.deepEqual(plan.controllers, [first, { ...second, state: "removed" }]);
});

test("a directory is rejected if it is locked, has unrelated files or has a corrupt plan", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const open = (): QuorumDirectory => new QuorumDirectory(sim.disk, "/quorum");
  sim.disk.makeFolder("/quorum/lost+found");
  const directory = open();
  assert.throws(open, /lock/);
  directory.release();

  sim.disk.makeFolder("/quorum/controller-backup");
  assert.throws(open, /contains controller-backup but no quorum.json/);

  await sim.run(replaceFile(sim.disk, "/quorum/quorum.json", Buffer.from("{")));
  assert.throws(open, /not valid JSON/);
});

test("a new quorum directory survives a power failure once it has been cleared", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  await sim.run(new QuorumDirectory(sim.disk, "/quorum").clear());

  for (let seed = 0; seed < 20; seed += 1)
    assert.ok(
      sim.disk.crash(new SimulatedRandom(seed)).stat("/quorum/quorum.json"),
      `seed ${seed}`,
    );
});
