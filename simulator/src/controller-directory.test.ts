import assert from "node:assert/strict";
import { test } from "node:test";
import { startController } from "@naru/broker";
import { sample, slow } from "@naru/harness/test-size";
import { silentLogger, type Disk } from "@naru/runtime";
import { BROKERS, CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";
import { readAll } from "./workloads/workload.ts";

const COPY = "/data/__cluster_metadata-0";

/** Copies the /data directory of one disk to `destination` on another disk. */
function copyData(from: Disk, to: Disk, destination: string, below = ""): void {
  to.makeFolder(destination + below);
  for (const { name, kind } of from.list(`/data${below}`)) {
    if (kind === "folder") copyData(from, to, destination, `${below}/${name}`);
    else
      to.open(`${destination}${below}/${name}`, { mode: "new" }).append([
        from.readWhole(`/data${below}/${name}`, Infinity),
      ]);
  }
}

const snapshots = {
  "metadata.log.max.record.bytes.between.snapshots": 1,
  "metadata.max.retention.bytes": 0,
};

for (const [name, config] of Object.entries({ log: {}, snapshot: snapshots })) {
  test(`a lost controller is restored from the metadata ${name} of the most up-to-date broker`, async () => {
    const cluster = new SimulatedCluster(1, { config });
    await cluster.run(async () => {
      await cluster.startAll();
      await cluster.stop("b1");
      const kafka = cluster.kafka("app");
      await kafka.admin().createTopic({ name: "orders", replicasAssignments: [[2, 3, 1]] });
      await kafka.producer().send({ topic: "orders", value: "pen" });
      cluster.replaceDisk(CONTROLLER);
      const runtime = cluster.machine(CONTROLLER);
      for (const broker of BROKERS) copyData(cluster.disk(broker), runtime.disk, `/${broker}`);
      const restoreFrom = BROKERS.map((broker) => `/${broker}`);
      const options = { runtime, dataDir: "/data", restoreFrom, config: { "node.id": 100 } };
      await (await startController(options)).close();
      await assert.rejects(startController(options), /expected an empty directory/);
      await cluster.startAll();
      await cluster.waitUntilInSync(kafka, ["orders"]);
      cluster.kill("b2");
      await kafka.producer().send({ topic: "orders", value: "book" });
      assert.deepEqual(
        (await readAll(kafka, "orders")).map(({ value }) => value),
        ["pen", "book"],
      );
    });
  });
}

for (const restarts of sample([0, 1, 2])) {
  test(`brokers do not follow a controller restored from a backup that is ${restarts} epochs old`, async () => {
    const errors: string[] = [];
    const cluster = new SimulatedCluster(1, {
      logger: { ...silentLogger, error: (line) => errors.push(line) },
    });
    await cluster.run(async () => {
      await cluster.startAll();
      const backup = cluster.disk("backup");
      copyData(cluster.disk(CONTROLLER), backup, "/data");
      for (let count = 0; count < restarts; count += 1) {
        cluster.kill(CONTROLLER);
        await cluster.start(CONTROLLER);
      }
      const kafka = cluster.kafka("app");
      const producer = kafka.producer({ enableIdempotence: false });
      await kafka.admin().createTopic({ name: "orders", replicationFactor: 3 });
      await producer.send({ topic: "orders", value: "pen" });
      cluster.replaceDisk(CONTROLLER);
      copyData(backup, cluster.disk(CONTROLLER), "/data");
      await cluster.start(CONTROLLER);
      // The controller fences all brokers during this wait, so its log grows longer than theirs.
      await cluster.sim.clock.after(12_000);
      await producer.send({ topic: "orders", value: "book" });
      assert.equal((await readAll(kafka, "orders")).length, 2);
      assert.equal(
        errors.filter((line) => line.includes("its data directory is outdated")).length,
        3,
      );
    });
  });
}

test(
  "a broker with a damaged metadata log or an empty disk refetches the metadata and can lead",
  slow,
  async () => {
    const cluster = new SimulatedCluster(1, { config: snapshots });
    await cluster.run(async () => {
      await cluster.startAll();
      const kafka = cluster.kafka("app");
      await kafka.admin().createTopic({ name: "orders", replicasAssignments: [[3, 2, 1]] });
      await kafka.producer().send({ topic: "orders", value: "pen" });
      // After two snapshots, the controller's log no longer starts at offset 0.
      await cluster.sim.clock.after(61_000);
      await cluster.stop("b1");
      await cluster.sim.clock.after(61_000);
      const disk = cluster.disk("b1");
      for (const { name } of disk.list(COPY))
        if (name.endsWith(".checkpoint")) await disk.unlink(`${COPY}/${name}`);
      cluster.replaceDisk("b2");
      await cluster.startAll();
      await cluster.waitUntilInSync(kafka, ["orders"]);
      assert.equal(disk.list("/data").filter(({ name }) => name.endsWith("-stray")).length, 1);
      await cluster.stop("b3");
      assert.equal((await kafka.admin().describeTopic("orders")).partitions[0]?.leader, 2);
      assert.equal((await readAll(kafka, "orders")).length, 1);
    });
  },
);
