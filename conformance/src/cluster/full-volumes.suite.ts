import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { eventually, PATIENCE_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka, root } from "@naru/harness/prerequisites";
import type { Suite } from "../runner/suite.ts";
import { AcknowledgedChanges } from "./acknowledged-changes.ts";
import { interrupt, kill } from "./cli-session.ts";
import { Ext4Volume } from "./ext4-volume.ts";
import { NODE_IDS, ThreeMachines, untilHealthy } from "./three-machines.ts";

const ADMIN = "naru-secure/admin.properties";
const FLAGS = [
  "--secure",
  "--set log.segment.delete.delay.ms=0",
  "--set offsets.topic.num.partitions=3",
  // A restarted leader whose followers are full serves records only up to this checkpoint.
  "--set replica.high.watermark.checkpoint.interval.ms=250",
].join(" ");
const VOLUME_MIB = 64;
/** The default for a combined node on such a volume. */
const RESERVE_BYTES = 8 * 1_048_576;
const WAITING = "Waiting for free disk space";

interface Cluster {
  readonly machines: ThreeMachines;
  readonly volumes: readonly Ext4Volume[];
  readonly kafka: Kafka;
  readonly changes: AcknowledgedChanges;
}

/** Follows "Disk full" in docs/operating/data-directory.md. All checks share one cluster. */
export const fullVolumes: Suite = {
  name: "full-volumes",
  about: "three combined nodes keep their records, topics and ACLs when their ext4 volumes fill",
  targets: ["naru"],
  needs: [apacheKafka, root],
  limitMs: 10 * PATIENCE_MS,
  checkLimitMs: 2 * PATIENCE_MS,
  async run({ check, isLong, note }) {
    await using machines = await ThreeMachines.create();
    await using first = await Ext4Volume.mount(machines.file(1, "naru-data"), VOLUME_MIB);
    await using second = await Ext4Volume.mount(machines.file(2, "naru-data"), VOLUME_MIB);
    await using third = await Ext4Volume.mount(machines.file(3, "naru-data"), VOLUME_MIB);
    await createCluster(machines);

    await using kafka = machines.client(machines.file(1, ADMIN));
    const changes = new AcknowledgedChanges(kafka);
    const cluster = { machines, volumes: [first, second, third], kafka, changes };
    await untilHealthy(kafka);
    await changes.createTopic("orders", NODE_IDS);
    await verifyRecovered(cluster);

    for (const count of [1, 2, 3]) {
      await check(`traffic fills ${count} volume(s), and the running cluster frees them`, () =>
        survivesTraffic(cluster, count),
      );
    }
    for (const count of isLong ? [1, 2, 3] : [1, 2]) {
      await check(`a foreign file fills ${count} volume(s), and is removed`, () =>
        survivesForeignFile(cluster, count),
      );
    }
    await check("a foreign file fills 3 volumes, and free-space deletes replicated records", () =>
      recoversOffline(cluster, isLong ? "SIGTERM" : "SIGKILL"),
    );
    if (!isLong)
      note("--all adds: recovery without a restart, and shutdowns, with three volumes at 0 bytes");
  },
};

async function survivesTraffic(cluster: Cluster, count: number): Promise<void> {
  const { machines, kafka, changes } = cluster;
  const volumes = cluster.volumes.slice(0, count);
  const topic = `traffic-${count}`;

  await changes.createTopic(topic, NODE_IDS.slice(0, count));
  await eventually("rejected records", async () => {
    assert.ok(!(await changes.send(topic, { count: 90, valueBytes: 100_000, timeoutMs: 3_000 })));
    assert.ok(volumes.some(({ freeBytes }) => freeBytes < RESERVE_BYTES));
  });
  for (const { freeBytes } of volumes)
    assert.ok(freeBytes > RESERVE_BYTES / 4, `${freeBytes} bytes`);

  if (count === 1) assert.ok(await changes.send("orders"));
  await changes.createTopic(`created-at-reserve-${count}`, NODE_IDS);
  if (count === 3) {
    await Promise.all([...machines.nodes.values()].map(kill));
    await startAll(machines);
  }
  await kafka
    .admin()
    .alterConsumerGroupOffsets("billing", [{ topic: "orders", partition: 0, offset: count }]);
  await changes.verify();

  const remedy = count === 2 ? `delete ${topic}` : `alter ${topic} --config retention.ms=1000`;
  await machines.on(1).run(`topic ${remedy} --command-config ${ADMIN}`);
  if (count === 2) changes.forgetTopic(topic);
  else changes.forgetRecords(topic);

  await eventually("free space", () =>
    assert.ok(volumes.every(({ freeBytes }) => freeBytes > 2 * RESERVE_BYTES)),
  );
  await verifyRecovered(cluster);
}

async function survivesForeignFile(cluster: Cluster, count: number): Promise<void> {
  await cluster.changes.createTopic(`before-foreign-file-${count}`, NODE_IDS);
  await fillUntilControllersExit(cluster, count);
  if (count === 1) assert.ok(await cluster.changes.send("orders"));

  for (const volume of cluster.volumes.slice(0, count)) volume.removeForeignFile();
  await verifyRecovered(cluster);
}

async function recoversOffline(cluster: Cluster, stop: NodeJS.Signals): Promise<void> {
  const { machines, changes } = cluster;
  await changes.createTopic("clicks", NODE_IDS);
  assert.ok(await changes.send("clicks", { count: 150, valueBytes: 100_000 }));
  await fillUntilControllersExit(cluster, NODE_IDS.length);

  await Promise.all(
    NODE_IDS.map(async (id) => {
      const node = machines.nodes.get(id)!;
      node.signal(stop);
      await node.exited;

      const restarted = machines.on(id).launch(machines.command(id, FLAGS));
      await eventually("a node that waits", () =>
        assert.ok(restarted.stderr.includes(WAITING), restarted.stderr),
      );
      await interrupt(restarted);
      await machines
        .on(id)
        .run("free-space --data-dir ./naru-data --topic clicks --bytes 2GB --yes");
    }),
  );
  changes.forgetRecords("clicks");

  await startAll(machines);
  assert.ok(await changes.send("clicks"));
  await verifyRecovered(cluster);
}

/** A controller exits when it needs a new block. The last of three may never need one. */
async function fillUntilControllersExit(
  { machines, volumes, kafka, changes }: Cluster,
  count: number,
): Promise<void> {
  const nodes = NODE_IDS.slice(0, count).map((id) => machines.nodes.get(id)!);
  const starts = nodes.map(({ stderr }) => stderr.length);
  let attempt = 0;

  await eventually("controllers that wait for space", async () => {
    const sending = changes.send("orders", { valueBytes: 1_000, timeoutMs: 1_000 });
    await Promise.all(volumes.slice(0, count).map((volume) => volume.fill()));

    attempt += 1;
    const longList = Array.from({ length: 900 }, (_, index) => `${index}:${attempt}`).join();
    const set = { "leader.replication.throttled.replicas": longList };
    await kafka
      .admin()
      .incrementalAlterConfigs([{ type: "topic", name: "orders", set }], { timeoutMs: 1_000 })
      .catch(() => {});
    await sending;

    const waiting = nodes.filter(({ stderr }, index) => stderr.includes(WAITING, starts[index]));
    assert.ok(waiting.length >= Math.min(count, 2));
  });
}

async function verifyRecovered({ kafka, changes }: Cluster): Promise<void> {
  const sinceMs = Date.now();
  await eventually("three voters that have caught up", async () => {
    const { voters } = await kafka.admin().describeMetadataQuorum({ timeoutMs: 2_000 });
    assert.equal(
      voters.filter(({ lastCaughtUpTimestamp = 0 }) => lastCaughtUpTimestamp > sinceMs).length,
      3,
    );
  });
  await untilHealthy(kafka);

  assert.ok(await changes.send("orders"));
  await changes.verify();
}

async function createCluster(machines: ThreeMachines): Promise<void> {
  const first = machines.on(1).launch(machines.command(1, FLAGS));
  await eventually("the certificates", () => assert.match(first.stderr, /has no cluster metadata/));
  await interrupt(first);

  machines.copyCertificates(1);
  await startAll(machines);
}

async function startAll(machines: ThreeMachines): Promise<void> {
  await Promise.all(NODE_IDS.map((id) => machines.start(id, machines.command(id, FLAGS))));
}
