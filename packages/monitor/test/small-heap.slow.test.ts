// Checks the size estimates against V8: a monitor with a small heap survives a cluster that is too
// large for it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { output } from "@naru/harness/processes";
import { startCluster } from "@naru/testing";

const GROUP_COUNT = 1_500;
const PARTITION_COUNT = 120;
const program = `
  import { startMonitor } from "@naru/monitor";
  await using monitor = await startMonitor({ bootstrapServers: process.argv[1] });
  await monitor.refresh();
  const { length } = monitor.view().summaries();
  console.log(JSON.stringify([length, monitor.status.skippedGroupCount]));`;

test("a monitor with a 128 MB heap skips the groups that do not fit", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  await using kafka = new Kafka(cluster.clientOptions());
  const admin = kafka.admin();
  await admin.createTopic({ name: "t", numPartitions: PARTITION_COUNT });
  const offsets = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
    topic: "t",
    partition,
    offset: 0,
  }));
  await kafka
    .producer()
    .send(offsets.map(({ topic, partition }) => ({ topic, partition, value: "x" })));
  for (let first = 0; first < GROUP_COUNT; first += 100)
    await Promise.all(
      Array.from({ length: 100 }, (_, at) =>
        admin.alterConsumerGroupOffsets(`g${first + at}`, offsets),
      ),
    );
  const flags = ["--max-old-space-size=128", "--conditions=@naru/source", "--input-type=module"];
  const args = [...flags, "--eval", program, cluster.bootstrapServers];
  const text = await output(process.execPath, args, {
    cwd: import.meta.dirname,
    limitMs: 180_000,
  });
  const [monitored, skipped] = JSON.parse(text) as [number, number];
  assert.ok(monitored > 700 && skipped > 0, text);
  assert.equal(monitored + skipped, GROUP_COUNT);
});
