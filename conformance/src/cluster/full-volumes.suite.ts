import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka, root } from "@naru/harness/prerequisites";
import type { Suite } from "../runner/suite.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { interrupt } from "./cli-session.ts";
import { Ext4Volume } from "./ext4-volume.ts";
import { LedgerCluster } from "./ledger-cluster.ts";
import type { PipeliningProducer } from "./pipelining-producer.ts";
import { NODE_IDS } from "./three-machines.ts";

const brokerSettings = {
  "log.segment.delete.delay.ms": 0,
  // A restarted leader whose followers are full serves records only up to this checkpoint.
  "replica.high.watermark.checkpoint.interval.ms": 250,
};
const VOLUME_MIB = 64;
/** The default for a combined node on such a volume. */
const RESERVE_BYTES = 8 * 1_048_576;
const WAITING = "Waiting for free disk space";

interface Scenario {
  readonly cluster: LedgerCluster;
  readonly volumes: readonly Ext4Volume[];
  readonly kafka: Kafka;
  /** Writes to the mixed topics throughout the check. */
  readonly producer: PipeliningProducer;
}

/** Follows "Disk full" in docs/operating/disk-space.md. All checks share one cluster. */
export const fullVolumes: Suite = {
  name: "full-volumes",
  about: "three combined nodes lose and duplicate nothing when their ext4 volumes fill",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka, root],
  limitMs: 10 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, isLong, note }) {
    await using cluster = await LedgerCluster.create({ brokerSettings });
    await using first = await Ext4Volume.mount(cluster.dataDir(1), VOLUME_MIB);
    await using second = await Ext4Volume.mount(cluster.dataDir(2), VOLUME_MIB);
    await using third = await Ext4Volume.mount(cluster.dataDir(3), VOLUME_MIB);
    await cluster.startAndSeed();
    await cluster.createTopic("reconfigured", NODE_IDS, { partitionCount: 1 });

    await using kafka = cluster.client();
    const checkUnderLoad = (
      name: string,
      body: (scenario: Scenario) => Promise<void>,
    ): Promise<void> =>
      check(name, async () => {
        using producer = cluster.workload.startPipelining();
        const scenario = { cluster, volumes: [first, second, third], kafka, producer };
        await body(scenario);
        await verifyRecovered(scenario);
      });

    for (const count of isLong ? [1, 2, 3] : [2]) {
      await checkUnderLoad(
        `traffic fills ${count} volume(s), and the running cluster frees them`,
        (scenario) => survivesTraffic(scenario, count),
      );
    }
    for (const count of isLong ? [1, 2, 3] : [1]) {
      await checkUnderLoad(`a foreign file fills ${count} volume(s), and is removed`, (scenario) =>
        survivesForeignFile(scenario, count),
      );
    }
    await checkUnderLoad(
      "a foreign file fills 3 volumes, and free-space deletes replicated records",
      (scenario) => recoversOffline(scenario, isLong ? "SIGTERM" : "SIGKILL"),
    );
    await checkUnderLoad(
      "a compacted topic accepts more updates than the volumes can hold",
      checkCompaction,
    );
    if (!isLong)
      note(
        "--all adds: traffic on one and three volumes, foreign files on two and three, and shutdowns at 0 bytes",
      );
  },
};

async function survivesTraffic(scenario: Scenario, count: number): Promise<void> {
  const { cluster } = scenario;
  const { workload } = cluster;
  const volumes = scenario.volumes.slice(0, count);
  const topic = `traffic-${count}`;

  await cluster.createTopic(topic, NODE_IDS.slice(0, count));
  await eventually("rejected records", async () => {
    assert.ok(!(await workload.send(topic, { count: 30, valueBytes: 100_000, timeoutMs: 3_000 })));
    assert.ok(volumes.some(({ freeBytes }) => freeBytes < RESERVE_BYTES));
  });
  for (const { freeBytes } of volumes)
    assert.ok(freeBytes > RESERVE_BYTES / 4, `${freeBytes} bytes`);
  await untilPipelineRejected(scenario);

  if (count === 1) assert.ok(await workload.send("orders"));
  await cluster.createTopic(`created-at-reserve-${count}`, NODE_IDS);
  if (count === 3) {
    await cluster.kill();
    await cluster.start();
  }
  await workload.commitOffset();
  await cluster.verifyData();

  const remedy = count === 2 ? `delete ${topic}` : `alter ${topic} --config retention.ms=1000`;
  await cluster.run(`topic ${remedy}`);
  if (count === 2) workload.forgetTopic(topic);
  else workload.expireRecords(topic);

  await eventually("free space", () =>
    assert.ok(volumes.every(({ freeBytes }) => freeBytes > 2 * RESERVE_BYTES)),
  );
}

async function survivesForeignFile(scenario: Scenario, count: number): Promise<void> {
  const { cluster, volumes } = scenario;
  await cluster.createTopic(`before-foreign-file-${count}`, NODE_IDS);
  await fillUntilControllersExit(scenario, count);
  await untilPipelineRejected(scenario);
  if (count === 1) assert.ok(await cluster.workload.send("orders"));

  for (const volume of volumes.slice(0, count)) volume.removeForeignFile();
}

async function recoversOffline(scenario: Scenario, stop: NodeJS.Signals): Promise<void> {
  const { cluster } = scenario;
  const { machines, workload } = cluster;
  await cluster.createTopic("archive", NODE_IDS);
  assert.ok(await workload.send("archive", { count: 50, valueBytes: 100_000 }));
  await fillUntilControllersExit(scenario, NODE_IDS.length);
  await untilPipelineRejected(scenario);

  await Promise.all(
    NODE_IDS.map(async (id) => {
      const node = machines.nodes.get(id)!;
      node.signal(stop);
      await node.exited;

      const restarted = machines.on(id).launch(cluster.command(id));
      await eventually("a node that waits", () =>
        assert.ok(restarted.stderr.includes(WAITING), restarted.stderr),
      );
      await interrupt(restarted);
      await machines
        .on(id)
        .run("free-space --data-dir ./naru-data --topic archive --bytes 2GB --yes");
    }),
  );
  workload.expireRecords("archive");

  await cluster.start();
  assert.ok(await workload.send("archive"));
}

/** The topic has the default segment size, so only the lack of space can start its compaction. */
async function checkCompaction({ cluster, volumes }: Scenario): Promise<void> {
  await cluster.createTopic("state", NODE_IDS, {
    partitionCount: 1,
    configs: { "cleanup.policy": "compact" },
  });

  const valueBytes = 50_000;
  const count = Math.ceil(Math.max(...volumes.map(({ freeBytes }) => freeBytes)) / valueBytes);
  assert.ok(
    await cluster.workload.send("state", { count, valueBytes }),
    "Compaction freed too little space.",
  );
}

async function untilPipelineRejected({ producer }: Scenario): Promise<void> {
  await eventually("a rejected batch with others in flight", () =>
    assert.ok(producer.pipelinedRejectionCount > 0),
  );
}

/** A controller exits when it needs a new block. The last of three may never need one. */
async function fillUntilControllersExit(
  { cluster: { machines, workload }, volumes, kafka }: Scenario,
  count: number,
): Promise<void> {
  const nodes = NODE_IDS.slice(0, count).map((id) => machines.nodes.get(id)!);
  const stderrOffsets = nodes.map(({ stderr }) => stderr.length);
  let attempt = 0;

  await eventually("controllers that wait for space", async () => {
    const sending = workload.send("orders", { valueBytes: 1_000, timeoutMs: 1_000 });
    await Promise.all(volumes.slice(0, count).map((volume) => volume.fill()));

    attempt += 1;
    const longList = Array.from({ length: 900 }, (_, index) => `${index}:${attempt}`).join();
    const set = { "leader.replication.throttled.replicas": longList };
    await kafka
      .admin()
      .incrementalAlterConfigs([{ type: "topic", name: "reconfigured", set }], { timeoutMs: 1_000 })
      .catch(() => {});
    await sending;

    const waiting = nodes.filter(({ stderr }, index) =>
      stderr.includes(WAITING, stderrOffsets[index]),
    );
    assert.ok(waiting.length >= Math.min(count, 2));
  });
}

async function verifyRecovered({ cluster, kafka, producer }: Scenario): Promise<void> {
  const sinceMs = Date.now();
  await eventually("three voters that have caught up", async () => {
    const { voters } = await kafka.admin().describeMetadataQuorum({ timeoutMs: 2_000 });
    assert.equal(
      voters.filter(({ lastCaughtUpTimestamp = 0 }) => lastCaughtUpTimestamp > sinceMs).length,
      3,
    );
  });

  await producer.finish();
  await cluster.verify();
  // Each one makes librdkafka bump its epoch, which causes duplicates only in some runs.
  assert.equal(producer.sequenceErrors.length, 0, producer.sequenceErrors[0]);
}
