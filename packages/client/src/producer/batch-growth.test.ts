// Goal: without `batchSize`, queued batches grow, and nothing else about the producer changes.
// Method: scripted leaders on a simulated network.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { apis } from "@naru/protocol";
import type { ProducerOptions } from "./producer-options.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

const values = (count: number, bytes = 1_000): string[] =>
  Array.from({ length: count }, (_, index) => String(index).padEnd(bytes));

const records = (count: number) => values(count).map((value) => ({ topic: "t", value }));

/** Sends enough for batches to grow, and leaves the backlog open. */
async function warmUp(options: ProducerOptions = {}) {
  const started = await send(values(1_200), options);
  started.leaders.written.set(0, []);
  started.leaders.requests.length = 0;
  return started;
}

async function send(all: string[], options: ProducerOptions = {}, leaderIds = [1]) {
  const [cluster, leaders] = await startLeaders(leaderIds);
  const producer = new Producer(cluster.client(), options);
  const sent = await cluster.run(producer.send(all.map((value) => ({ topic: "t", value }))));
  const batches = producer.report("t")!.lastBatches;
  return { cluster, leaders, producer, sent, batches };
}

const cases: [string, ProducerOptions, number][] = [
  ["by default", {}, 262_144],
  ["with acks=1", { acks: 1 }, 262_144],
  ["with lingerMs", { lingerMs: 50 }, 262_144],
  ["with a small maxRequestSize", { maxRequestSize: 50_000 }, 50_000],
  ["with a small bufferMemory", { bufferMemory: 800_000 }, 100_000],
  ["with an explicit batchSize", { batchSize: 16_384 }, 16_384],
  ["with acks=0", { acks: 0 }, 16_384],
];
for (const [name, options, limit] of cases) {
  test(`${name}, the largest batch is at most ${limit} bytes`, async () => {
    const { batches, producer } = await send(values(3_000), options);
    const largest = Math.max(...batches.map(({ bytes }) => bytes));
    assert.ok(largest <= limit && largest > Math.max(16_000, limit - 16_384), `${largest}`);
    assert.equal(batches[0]!.closedBy, "full");
    const metrics = producer.metrics();
    assert.equal(metrics["buffer-available-bytes"], metrics["buffer-total-bytes"]);
  });
}

test("a batch stops growing once it has 500 records", slow, async () => {
  const counts = (await send(values(15_000, 100))).batches.map((each) => each.records);
  assert.equal(Math.max(...counts), Math.ceil(500 / counts[0]!) * counts[0]!);
});

test("a short burst grows, unless the broker is nearby and share groups are enabled by then", async () => {
  for (const [networkLatencyMsMax, growsWithShareGroups] of [
    [2, false],
    [60, true],
  ] as const) {
    const [cluster, leaders] = await startLeaders([1], { networkLatencyMsMax });
    cluster.on(apis.ShareFetch, () => assert.fail("only advertised"));
    const producer = new Producer(cluster.client());
    const grows = async (): Promise<boolean> => {
      await cluster.pass(30_000);
      await cluster.run(producer.send(records(500)));
      return leaders.requests.splice(0).some(([batch]) => batch!.values.length > 16);
    };

    assert.equal(await grows(), true);
    cluster.features.set("share.version", 1);
    assert.equal(await grows(), growsWithShareGroups);
  }
});

test("batches grow if a broker needs 300 ms for each request in turn", async () => {
  const [cluster, leaders] = await startLeaders();
  leaders.serviceMs = 300;
  await cluster.run(new Producer(cluster.client()).send(records(4_000)));
  assert.ok(leaders.requests.length < 100, `${leaders.requests.length} requests`);
});

test("merged records keep their offsets, and flush and the report cover them", async () => {
  const [cluster, leaders] = await startLeaders([1], { networkLatencyMsMax: 60 });
  const producer = new Producer(cluster.client());
  const all = values(100, 5_000);
  const sent = producer.send(all.map((value) => ({ topic: "t", value })));
  await cluster.run(producer.flush());

  assert.deepEqual(leaders.written.get(0), all);
  assert.deepEqual(
    Array.from(await sent, ({ offset }) => offset),
    [...all.keys()],
  );
  const { lastBatches } = producer.report("t")!;
  assert.ok(lastBatches.length < 15);
  assert.deepEqual(
    lastBatches.flatMap((each) => each.firstRecords),
    all.map((_, at) => at + 1),
  );
});

for (const fault of ["lost", "NOT_ENOUGH_REPLICAS"] as const) {
  test(`a batch is retried unchanged after "${fault}", although others wait behind it`, async () => {
    const { cluster, leaders, producer } = await warmUp();
    leaders.errors.push(fault);
    const first = producer.send(records(3));
    await cluster.run(cluster.sim.clock.after(20));
    await cluster.run(Promise.all([first, producer.send(records(100))]));

    assert.deepEqual(leaders.requests[1], leaders.requests[0]);
    assert.deepEqual(leaders.written.get(0), [...values(3), ...values(100)]);
  });
}

test("queued batches count toward bufferMemory", async () => {
  const [cluster, leaders] = await startLeaders();
  const producer = new Producer(cluster.client(), { bufferMemory: 1_000_000 });
  await cluster.run(producer.send({ topic: "t", value: "first" }));
  // The signal cancels only the records that did not fit into the buffer.
  const controller = new AbortController();
  const sent = producer.send(records(5_000), { signal: controller.signal });
  controller.abort();
  await assert.rejects(cluster.run(sent), { name: "PartialFailureError" });
  const count = leaders.written.get(0)!.length;
  assert.ok(count > 800 && count < 1_000, `${count} records of 1,000 bytes were buffered`);
});

for (const options of [{}, { acks: 1 }, { acks: 1, retries: 0 }] as ProducerOptions[]) {
  test(`records stay in order when a grown batch exceeds max.message.bytes: ${JSON.stringify(options)}`, async () => {
    const [cluster, leaders] = await startLeaders();
    leaders.batchBytesMax = 70_000;
    leaders.delayMs = 10;
    const producer = new Producer(cluster.client(), options);
    await cluster.run(producer.send({ topic: "t", value: "first" }));
    // The last batch is small enough to be accepted on its first attempt.
    const all = values(1_660);
    await cluster.run(producer.send(records(all.length)));
    assert.ok(leaders.values.length > all.length + 1, "a batch was rejected");
    assert.deepEqual(leaders.written.get(0), ["first", ...all]);
    assert.equal(producer.report("t")!.records, all.length + 1);

    leaders.requests.length = 0;
    await cluster.run(producer.send(records(all.length)));
    assert.deepEqual(leaders.values, all, "no batch is rejected again");
    assert.ok(leaders.requests[0]![0]!.values.length > 30, "batches still grow");
  });
}

test("a batch above the topic's segment.bytes is split", async () => {
  const [cluster, leaders] = await startLeaders();
  leaders.errors.push("RECORD_LIST_TOO_LARGE");
  const producer = new Producer(cluster.client());
  await cluster.run(producer.send(values(100).map((value) => ({ topic: "t", value }))));
  assert.deepEqual(leaders.written.get(0), values(100));
});

for (const partitionerClass of ["default", "sticky"]) {
  test(`batch growth does not change how often the ${partitionerClass} partitioner switches partitions`, async () => {
    const switches = async (options: ProducerOptions): Promise<number> => {
      const { sent } = await send(values(3_000), { partitionerClass, ...options }, [1, 1, 1, 1]);
      const partitions = Array.from(sent, ({ partition }) => partition);
      return partitions.filter((partition, index) => partition !== partitions[index - 1]).length;
    };
    const ratio = (await switches({})) / (await switches({ batchSize: 16_384 }));
    assert.ok(ratio > 0.75 && ratio < 1.33, `${ratio}`);
  });
}
