import assert from "node:assert/strict";
import { hash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import { until } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { interrupt } from "./cli-session.ts";
import { LedgerCluster } from "./ledger-cluster.ts";
import { MixedWorkload } from "./mixed-workload.ts";
import { NODE_IDS } from "./three-machines.ts";

const CONTROLLER_LOG = `__cluster_metadata-0/${"0".repeat(20)}.log`;

/** Runs the procedures of docs/operating/quorum-recovery.md. */
export const quorumRebuild: Suite = {
  name: "quorum-rebuild",
  about: "combined nodes recover from backups, lost disks, erased metadata and stray nodes",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka],
  limitMs: 20 * WAIT_TIMEOUT_MS,
  checkLimitMs: 4 * WAIT_TIMEOUT_MS,
  async run({ check, isLong, note }) {
    await using backup = await LedgerCluster.create();
    await backup.startAndSeed();
    await backup.kill();
    const checkOnCopy = (
      name: string,
      body: (cluster: LedgerCluster) => Promise<void>,
      kafkaVersion?: string,
    ): Promise<void> =>
      check(name, async () => {
        await using cluster = await LedgerCluster.create({ kafkaVersion });
        cluster.restore(backup);
        await body(cluster);
      });

    await checkOnCopy(
      "a kubectl cp copy starts at new addresses, and is rebuilt if the quorum forgets",
      checkLostMetadata,
    );
    await checkOnCopy(
      "the backup of one node restores every record that it had",
      checkTwoLostDisks,
    );
    if (!isLong)
      return note(
        "--all adds: a running original, a lagging survivor, stray nodes, metadata.log.dir and Kafka 4.4",
      );

    await checkOnCopy("a backup is restored under new names beside its original", (copy) =>
      checkRestoreWhileRunning(backup, copy),
    );
    await checkOnCopy(
      "a lagging survivor keeps its records, and the loss is reported",
      checkLaggingSurvivor,
    );
    await checkOnCopy("a snapshot does not hide that two nodes were restored", (copy) =>
      checkDivergedSnapshot(backup, copy),
    );
    await checkOnCopy("a stray node stops when the majority starts", checkStrayNode);
    await checkOnCopy("the controller's log moves to metadata.log.dir", checkMetadataDirMove);
    await checkOnCopy(
      "on Kafka 4.4, the nodes move, stop and are rebuilt",
      checkLostMetadata,
      newerKafkaVersion,
    );
  },
};

async function checkLostMetadata(cluster: LedgerCluster): Promise<void> {
  await cluster.start();
  await cluster.verify();

  const logs = NODE_IDS.map((id) => `${cluster.dataDir(id)}/${CONTROLLER_LOG}`);
  const sizes = logs.map((log) => fs.statSync(log).size);
  await cluster.run("topic create recent");
  await eventually("three replicas", () => {
    for (const id of NODE_IDS) fs.accessSync(`${cluster.dataDir(id)}/recent-0/partition.metadata`);
  });
  await cluster.kill();
  for (const [index, log] of logs.entries()) fs.truncateSync(log, sizes[index]);

  // The first node that stops may take the majority with it, so the others can be left waiting.
  const { machines } = cluster;
  for (const id of NODE_IDS) machines.nodes.set(id, machines.on(id).launch(cluster.command(id)));
  const stopped = await Promise.race(
    Array.from(machines.nodes.values(), (node) => node.exited.then(() => node)),
  );
  assert.match(stopped.stderr, /quorum has lost committed metadata.*naru quorum rebuild/);
  await cluster.kill();

  const report = await cluster.rebuild(NODE_IDS);
  assert.match(report, /metadata-1 .* best\n.*metadata-0 .* lacks committed records/);
  await cluster.start();
  await cluster.verify();
  assert.match(await cluster.run("topic list"), /recent/);
}

async function checkTwoLostDisks(cluster: LedgerCluster): Promise<void> {
  const { machines } = cluster;
  for (const id of [1, 2]) fs.renameSync(cluster.dataDir(id), machines.file(id, "old"));

  const report = await cluster.rebuild([3]);
  assert.doesNotMatch(report, /Out of sync/);
  assert.deepEqual(report.match(/(?<=Not on this node[^]*^ {2})\S+: .*/gm)?.toSorted(), [
    "logs: 0, 1, 3, 4",
    "sessions: 0, 1",
  ]);

  assert.match(
    await machines.on(3).runExpectingFailure(machines.command(3, "--log-level warn")),
    /would not enforce ACLs/,
  );
  await cluster.start();
  await cluster.workload.electEmptiedReplicas([1, 2]);
  await cluster.verify();

  await interrupt(machines.nodes.get(1)!);
  const before = digestsOf(machines.file(1, "old"));
  const error = await machines
    .on(1)
    .runExpectingFailure(cluster.command(1).replace("naru-data", "old"));
  assert.match(error, /majority of the voters belongs to cluster rebuilt-.*Keep this directory/);
  assert.deepEqual(digestsOf(machines.file(1, "old")), before);
  await cluster.workload.produce({ stoppedId: 1 });
}

async function checkRestoreWhileRunning(backup: LedgerCluster, copy: LedgerCluster): Promise<void> {
  await backup.start();
  try {
    assert.match(
      await copy.machines.on(1).runExpectingFailure(copy.command(1)),
      /still runs at.*quorum rebuild/,
    );

    // The first node must not lead a partition that it lacks, even with unclean elections.
    fs.rmSync(`${copy.dataDir(2)}/clicks-0`, { recursive: true });
    assert.match(await copy.rebuild([2, 1, 3]), /Not on this node[^]*\n {2}clicks: 0\n/);
    await copy.start([2], "--set unclean.leader.election.interval.ms=500");
    await eventually("a waiting partition", () =>
      assert.match(copy.machines.nodes.get(2)!.stderr, /clicks-0: no leader.*Start broker/),
    );
    await copy.start([1, 3]);
    await copy.verify();
    await backup.verify();
  } finally {
    await backup.kill();
  }
}

/** Kafka offers a snapshot to node 1, instead of reporting that the logs have diverged. */
async function checkDivergedSnapshot(backup: LedgerCluster, cluster: LedgerCluster): Promise<void> {
  const { machines } = cluster;
  await cluster.start();
  await cluster.run("topic create recent");
  await eventually("a replica", () => fs.accessSync(`${cluster.dataDir(1)}/recent-0`));
  const lostQuorum = await describeQuorum(cluster);
  await cluster.kill();

  for (const id of [2, 3]) {
    fs.rmSync(cluster.dataDir(id), { recursive: true });
    fs.cpSync(backup.dataDir(id), cluster.dataDir(id), { recursive: true });
    // Stands for the elections of a longer outage.
    const file = `${cluster.dataDir(id)}/__cluster_metadata-0/quorum-state`;
    const state = JSON.parse(fs.readFileSync(file, "utf8")) as object;
    fs.writeFileSync(file, JSON.stringify({ ...state, leaderEpoch: lostQuorum.leaderEpoch + 1 }));
  }
  await cluster.start([2, 3], "--set metadata.log.max.snapshot.interval.ms=5000");
  await cluster.run("topic create other --partitions 200 --replication-factor 1");
  await eventually("snapshots after the lost records", () => {
    for (const id of [2, 3]) {
      const names = fs.readdirSync(`${cluster.dataDir(id)}/__cluster_metadata-0`);
      assert.ok(
        names.some(
          (name) => name.endsWith(".checkpoint") && parseInt(name) > lostQuorum.highWatermark + 50,
        ),
      );
    }
  });

  assert.match(
    await machines.on(1).runExpectingFailure(cluster.command(1)),
    /lost committed metadata/,
  );
  fs.accessSync(`${cluster.dataDir(1)}/recent-0`);
}

async function describeQuorum(
  cluster: LedgerCluster,
): Promise<{ leaderEpoch: number; highWatermark: number }> {
  await using kafka = cluster.client();
  return await kafka.admin().describeMetadataQuorum();
}

async function checkLaggingSurvivor(cluster: LedgerCluster): Promise<void> {
  await cluster.start();
  await cluster.verify();
  await interrupt(cluster.machines.nodes.get(3)!);
  const survivingWorkload = new MixedWorkload(cluster.machines);
  survivingWorkload.copyFrom(cluster.workload);
  await cluster.workload.produce({ stoppedId: 3 });
  const issued = await producerIds(cluster);

  await cluster.kill([1, 2]);
  for (const id of [1, 2]) fs.rmSync(cluster.dataDir(id), { recursive: true });
  assert.match(await cluster.rebuild([3]), /Out of sync on this node[^]*orders: 0, 1, 2/);

  cluster.workload.copyFrom(survivingWorkload);
  await cluster.start();
  await cluster.workload.electEmptiedReplicas([1, 2]);
  const kept = await until("a leader", WAIT_TIMEOUT_MS, () => producerIds(cluster));
  await cluster.verify();
  const added = (await producerIds(cluster)).filter((id) => !kept.includes(id));
  assert.equal(added.length, 1);
  assert.ok(added[0]! > Math.max(...issued));
}

async function producerIds(cluster: LedgerCluster): Promise<number[]> {
  await using kafka = cluster.client();
  const [state] = await kafka.admin().describeProducers([{ topic: "orders", partition: 0 }]);
  return state!.producers.map(({ producerId }) => producerId);
}

async function checkStrayNode(cluster: LedgerCluster): Promise<void> {
  const { machines } = cluster;
  fs.rmSync(cluster.dataDir(1), { recursive: true });
  const singleNode = await machines
    .on(1)
    .start(`start --host ${machines.host(1)} --port ${machines.port - 1}`);
  await machines.on(1).run(`topic create orders --bootstrap-server ${machines.broker(1)}`);
  await interrupt(singleNode);
  await cluster.start([1]);
  const stray = machines.nodes.get(1)!;

  const second = cluster.start([2]);
  await eventually("a dispute", () => assert.match(stray.stderr, /none has a majority/));
  await Promise.all([second, cluster.start([3])]);
  assert.equal((await stray.exited).code, 1);
  assert.match(stray.stderr, /belongs to cluster \S+, but the majority .* to cluster \S+:/);

  fs.renameSync(cluster.dataDir(1), machines.file(1, "stray"));
  await cluster.start([1]);
  cluster.workload.acceptLostDisks([1]);
  await cluster.verify();
}

async function checkMetadataDirMove(cluster: LedgerCluster): Promise<void> {
  const { machines } = cluster;
  const metadataDirFlag = "--set metadata.log.dir=./metadata";
  await cluster.start();
  for (const id of NODE_IDS) {
    await interrupt(machines.nodes.get(id)!);
    await cluster.start([id], metadataDirFlag);
    await cluster.verify();
    assert.ok(fs.existsSync(machines.file(id, `metadata/${CONTROLLER_LOG}`)));
    assert.ok(!fs.existsSync(`${cluster.dataDir(id)}/__cluster_metadata-0`));
  }

  await cluster.kill([2]);
  fs.rmSync(cluster.dataDir(2), { recursive: true });
  await cluster.start([2], metadataDirFlag);
  cluster.workload.acceptLostDisks([2]);
  await cluster.verify();

  await cluster.kill();
  for (const id of NODE_IDS) {
    fs.renameSync(machines.file(id, "metadata"), machines.file(id, "lost"));
    fs.mkdirSync(machines.file(id, "metadata"));
  }
  await cluster.rebuild(NODE_IDS, "--metadata-dir metadata");
  await cluster.start(NODE_IDS, metadataDirFlag);
  await cluster.verify();
}

/** Returns the name and the digest of every file in a directory, except the lock. */
function digestsOf(directory: string): string[] {
  return fs
    .readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.startsWith(".lock"))
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .map((file) => `${file} ${hash("sha1", fs.readFileSync(file))}`);
}
