// Goal: the lab's results match the broker's actual behaviour.
// Method: a broker with scripted faults, in virtual time, on a network with zero latency.
import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import * as lab from "@naru/lab/tools";
import { FaultyBroker } from "./faulty-broker.ts";

const KB = 1_024;
const HOUR_MS = 3_600_000;
const { signal } = new AbortController();

function settingsWith(...changes: (readonly [lab.Scope, string, number])[]): lab.Settings {
  const usual = [
    ["topic", "replication.factor", 1],
    ["topic", "partitions", 1],
    ["producer", "linger.ms", 0],
  ] as const;
  return lab.layeredSettings(
    [...usual, ...changes].map(([scope, key, value]) => ({ scope, key, value })),
  );
}

/** Five requests in flight with one record each: 5 KB every 20 ms. */
const oneRecordPerBatch = [
  ["producer", "batch.size", 0],
  ["producer", "buffer.memory", 64 * KB],
] as const;

function near(found: unknown, expected: number, share = 0.03): void {
  assert.ok(
    Math.abs(Number(found) - expected) <= expected * share,
    `found ${String(found)}, expected ${expected}`,
  );
}

async function leftovers({ sim, cluster }: FaultyBroker): Promise<unknown[]> {
  const admin = lab.connect(cluster).admin();
  return (await sim.run(Promise.all([admin.listTopics(), admin.listGroups()]))).flat();
}

test("measures a latency of 20 ms for a broker that delays requests by 20 ms", slow, async () => {
  const faulty = await FaultyBroker.start();
  const turn = await faulty.sim.run(faulty.bench().latency(settingsWith(), 2_000, 50 * KB));
  near(turn.p50Ms, 20);
  near(turn.p99Ms, 20);
  assert.deepEqual(await leftovers(faulty), []);
});

test(
  "a 3 s broker stall adds to the latency of every record that was scheduled during it",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    faulty.sim.clock.schedule(2_000, () => faulty.stall(3_000));
    // The producer's buffer is full after 1.25 s, so the records after that are sent late.
    const settings = settingsWith(["producer", "buffer.memory", 64 * KB]);
    const turn = await faulty.sim.run(faulty.bench().latency(settings, 6_000, 50 * KB));
    near(turn.maxMs, 3_000);
    near(turn.p50Ms, 850, 0.15);
    near(turn.lateP99Ms, 1_750, 0.1);
  },
);

test(
  "records that never arrive count towards the p99, even if later records arrive",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    faulty.copiesOf = (number) => (number % 12 === 0 ? 0 : 1);
    const turn = await faulty.sim.run(faulty.bench().latency(settingsWith(), 4_000, 10 * KB));
    near(turn.p50Ms, 20);
    assert.deepEqual([turn.p99Ms, turn.isOverloaded], [10_000, true]);
  },
);

test("measures latency even if the measurement is shorter than the interval between two records", async () => {
  const faulty = await FaultyBroker.start();
  near((await faulty.sim.run(faulty.bench().latency(settingsWith(), 300, KB))).p99Ms, 20);
});

test(
  "a failure trial reports lost records, duplicates and the duration of a stall",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    faulty.copiesOf = (number) => (number % 1_000 === 0 ? 0 : number % 500 === 7 ? 2 : 1);
    const never = () => assert.fail("the script must not stop a broker");
    const cluster = {
      ...faulty.cluster,
      kill: never,
      stop: never,
      start: never,
      clientMachine: never,
    };
    const settings = settingsWith(["topic", "partitions", 40]);
    const trial = lab.runTrial(
      {
        async script({ wait }) {
          await wait(2_000);
          faulty.stall(3_000);
          await wait(8_000);
        },
      },
      { cluster, settings, signal, chance: 0, onLeftover: assert.ifError },
    );
    const { gapSeconds, audit } = await faulty.sim.run(trial);
    near(gapSeconds, 3.1, 0.05);
    const lostSeconds = 2 / (40 * 5);
    assert.deepEqual(audit, {
      acknowledgedCount: faulty.recordCount,
      lostCount: 2,
      lostSeconds,
      doubledCount: 5,
      reorderedCount: 0,
    });
  },
);

test("throughput counts consumed records, not acknowledged records", slow, async () => {
  const faulty = await FaultyBroker.start();
  faulty.copiesOf = (number) => (number % 5 === 0 ? 0 : 1);
  const turn = await faulty.sim.run(
    faulty.bench().throughput(settingsWith(...oneRecordPerBatch), 1_600),
  );
  near(turn.bytesPerSecond, 200 * KB);
});

test("producers are throttled while consumers lag by more than a second", slow, async () => {
  const faulty = await FaultyBroker.start();
  faulty.fetchDelayMs = 100;
  const settings = settingsWith(...oneRecordPerBatch, ["consumer", "max.partition.fetch.bytes", 1]);
  const turn = await faulty.sim.run(faulty.bench().throughput(settings, 8_000));
  near(turn.bytesPerSecond, 10 * KB);
  assert.ok(
    faulty.recordCount < 400,
    `${faulty.recordCount} records were produced, expected far fewer than 2,000`,
  );
});

test(
  "measurements stay within the disk budget while the files of deleted topics still exist",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    const { clock, disk } = faulty.sim;
    const bench = faulty.bench({ bytesMax: 500 * KB });
    const startMs = clock.monotonicMs();
    for (const _ of lab.indexes(6)) {
      assert.ok((await faulty.sim.run(bench.throughput(settingsWith(), 30_000))).isCutShort);
      assert.ok(disk.usedBytes < 520 * KB, `${disk.usedBytes} bytes`);
    }
    assert.ok(clock.monotonicMs() - startMs > 60_000);
  },
);

test("an aborted measurement deletes its topic", async () => {
  const faulty = await FaultyBroker.start();
  const stop = new AbortController();
  faulty.sim.clock.schedule(1_000, () => stop.abort(new Error("Ctrl-C")));
  const turn = faulty.bench({ signal: stop.signal }).latency(settingsWith(), 5_000, 10 * KB);
  await assert.rejects(faulty.sim.run(turn), /Ctrl-C/);
  assert.deepEqual(await leftovers(faulty), []);
});

test("a measurement deletes the group configuration that it created", async () => {
  const faulty = await FaultyBroker.start();
  await faulty.sim.run(
    faulty.bench().check(settingsWith(["group", "consumer.session.timeout.ms", 50_000])),
  );
  const admin = lab.connect(faulty.cluster).admin();
  assert.deepEqual(await faulty.sim.run(admin.listConfigResources(["group"])), []);
});

test(
  "the error for an unresponsive cluster states the cause first, then the leftover topics",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    faulty.sim.clock.schedule(500, () => faulty.stall(HOUR_MS));
    const turn = faulty.bench().throughput(settingsWith(...oneRecordPerBatch), 8_000);
    await assert.rejects(faulty.sim.run(turn), /Is the cluster down\?.*naru topic delete/);
  },
);

test("reports the exit of a broker that the lab started as the cause of a failure", async () => {
  const faulty = await FaultyBroker.start();
  const own: lab.OwnBrokers = {
    configure: async () => "running",
    cpuSeconds: () => 0,
    checkAlive() {},
  };
  faulty.sim.clock.schedule(500, () => {
    faulty.stall(HOUR_MS);
    own.checkAlive = () => assert.fail("out of memory");
  });
  const turn = faulty
    .bench({ cluster: { ...faulty.cluster, own } })
    .latency(settingsWith(), 2_000, 10 * KB);
  await assert.rejects(faulty.sim.run(turn), { message: "out of memory" });
});

test("the initial check detects missing brokers and rejected settings", async () => {
  const faulty = await FaultyBroker.start();
  const rejections = [
    [["topic", "replication.factor", 3], /has 1 broker, expected 3/],
    [["topic", "segment.bytes", 1], /segment\.bytes/],
    [["topic", "max.message.bytes", 200], /the load generator failed/],
    [["consumer", "session.timeout.ms", 4_000], /session/i],
  ] as const;
  for (const [change, message] of rejections) {
    await assert.rejects(faulty.sim.run(faulty.bench().check(settingsWith(change))), message);
  }
  assert.deepEqual(await leftovers(faulty), []);
});

async function runWorkload(faulty: FaultyBroker, fields: object, bytesMax = lab.GB) {
  const usual = {
    topics: 1,
    partitionsPerTopic: 2,
    messageSize: KB,
    payloadFile: "unused",
    producersPerTopic: 2,
    producerRate: 10,
    subscriptionsPerTopic: 2,
    consumerPerSubscription: 1,
    warmupDurationMinutes: 0.05,
    testDurationMinutes: 0.25,
  };
  const workload = lab.readWorkload({
    name: "w.yaml",
    text: JSON.stringify({ ...usual, ...fields }),
  });
  const settings = lab.workloadSettings(
    workload,
    [
      { scope: "topic", key: "replication.factor", value: 1 },
      { scope: "producer", key: "buffer.memory", value: 64 * KB },
    ],
    bytesMax,
  );
  const { periods, trouble } = await faulty.sim.run(
    lab.runWorkload(workload, { ...faulty.benchOptions({ bytesMax }), settings, onPeriod() {} }),
  );
  return {
    trouble,
    result: lab.workloadResult(workload, "Kafka", periods) as Record<string, number[]>,
  };
}

test(
  "a workload reports the expected rates, and a latency equal to the broker delay plus linger.ms",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    const { result, trouble } = await runWorkload(faulty, {});
    assert.equal(trouble, undefined);
    assert.deepEqual(result["publishRate"]?.map(Math.round), [10, 10]);
    assert.deepEqual(result["consumeRate"]?.map(Math.round), [20, 20]);
    near(result["aggregatedPublishLatency99pct"], 25);
    near(result["aggregatedEndToEndLatency50pct"], 25, 0.05);
    assert.deepEqual(await leftovers(faulty), []);
  },
);

// A cleanup failure must not discard the measurements of a long run.
test("a workload keeps its result when its topics cannot be deleted", slow, async () => {
  const faulty = await FaultyBroker.start();
  faulty.sim.clock.schedule(17_000, () => faulty.stall(HOUR_MS));
  const { result, trouble } = await runWorkload(faulty, {});
  near(result["publishRate"]?.[0], 10);
  assert.match(trouble ?? "", /naru topic delete/);
});

test("a workload builds its backlog, and then drains it", slow, async () => {
  const { result } = await runWorkload(await FaultyBroker.start(), {
    consumerBacklogSizeGB: (300 * KB) / lab.GB,
    testDurationMinutes: 0.05,
  });
  near(result["backlog"]?.[0], 200);
  assert.equal(result["backlog"]?.at(-1), 0);
});

test("a workload ends early if its backlog never drains", slow, async () => {
  const faulty = await FaultyBroker.start();
  const fields = {
    consumerBacklogSizeGB: (1_100 * KB) / lab.GB,
    subscriptionsPerTopic: 1,
    producerRate: 2_000,
    warmupDurationMinutes: 0,
  };
  faulty.copiesOf = (number) => {
    if (number === 1_500) faulty.delayMs = 25_000;
    return 0;
  };
  const { trouble } = await runWorkload(faulty, fields);
  assert.match(trouble ?? "", /draining backlog made no progress/);
});

test("producerRate 0 finds the broker's maximum rate", slow, async () => {
  const fields = { producerRate: 0, warmupDurationMinutes: 0, testDurationMinutes: 0.01 };
  const { result } = await runWorkload(await FaultyBroker.start(), fields);
  // A buffer of about 64 records is acknowledged every 20 to 25 ms.
  near(result["publishRate"]?.[0], 2_700, 0.25);
});

test("a workload ends early if it would exceed the disk budget", async () => {
  const faulty = await FaultyBroker.start();
  const { trouble } = await runWorkload(faulty, {}, 60 * KB);
  assert.match(trouble ?? "", /--max-bytes/);
  assert.ok(faulty.recordCount <= 60);
});

function reportFreeSpace({ sim }: FaultyBroker, megabytes: number): void {
  sim.disk.space = () => ({ totalBytes: 100 * lab.MB, usableBytes: megabytes * lab.MB });
}

test(
  "a measurement and a workload stop and clean up when another writer fills the disk",
  slow,
  async () => {
    const faulty = await FaultyBroker.start();
    const stopped = /stopped because only 19 MB is free in .* of broker 1/;
    const fillAfter = (ms: number): void => {
      reportFreeSpace(faulty, 80);
      faulty.sim.clock.schedule(ms, () => reportFreeSpace(faulty, 19));
    };

    fillAfter(2_000);
    await assert.rejects(
      faulty.sim.run(faulty.bench().latency(settingsWith(), 9_000, KB)),
      stopped,
    );

    fillAfter(10_000);
    assert.match((await runWorkload(faulty, {})).trouble!, stopped);
    assert.deepEqual(await leftovers(faulty), []);
  },
);

test("a measurement's disk budget is half of the free space", async () => {
  const faulty = await FaultyBroker.start();
  reportFreeSpace(faulty, 80);
  const bench = faulty.bench({ payloads: [new Uint8Array(500 * KB)] });
  await assert.rejects(faulty.sim.run(bench.check(settingsWith())), /40 MB of disk .* Free some/);
});
