import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { readPartitions, type PlacedPartition } from "@naru/client/tools";
import { slow } from "@naru/harness/test-size";
import { CommandRig } from "../command.fixture.ts";

const AT = "--bootstrap-server localhost:9092";

async function clusterWith(racks: string, assignment: string): Promise<CommandRig> {
  const rig = await CommandRig.startCluster(racks);
  await rig.kafkaTopics(`${AT} --create --topic orders --replica-assignment ${assignment}`);
  for (let batch = 0; batch < 6; batch += 1)
    await succeeds(rig, "produce orders --partition 0", "x".repeat(930));
  return rig;
}

async function succeeds(rig: CommandRig, line: string, input = ""): Promise<string> {
  const { code, out, err } = await rig.line(line, input);
  assert.equal(code, 0, err);
  return out;
}

async function fails(rig: CommandRig, line: string): Promise<string> {
  const { code, err } = await rig.line(line);
  assert.equal(code, 1, err);
  return err;
}

async function interrupted(rig: CommandRig, line: string): Promise<void> {
  rig.sim.clock.schedule(1_000, () => rig.stop.abort("SIGINT"));
  const { code, err } = await rig.line(line);
  assert.equal(code, 130, err);
  assert.match(err, /The reassignment continues/);
  rig.stop = new AbortController();
}

function partitionsOf({ sim }: CommandRig): Promise<PlacedPartition[]> {
  return sim.run(async () => {
    await using kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: sim });
    return await readPartitions(kafka.admin());
  });
}

test("raising the replication factor spreads replicas over racks and brokers, including internal topics", async () => {
  const rig = await clusterWith("aabb", "1,1,1,1");
  await succeeds(rig, "group reset-offsets readers --topic orders --to earliest");
  await succeeds(rig, "topic alter --all --replication-factor 2");
  const partitions = await partitionsOf(rig);
  assert.deepEqual(
    partitions.map(({ isr }) =>
      isr
        .map((id) => "aabb"[id - 1]!)
        .toSorted()
        .join(""),
    ),
    Array(6).fill("ab"),
  );
  assert.match(
    await succeeds(rig, "broker list"),
    /^ +3 +localhost:9096 +b +\d +3 +3 .* running$/m,
  );
});

test("lowering the replication factor removes the offline replica", async () => {
  const rig = await clusterWith("abc", "2:1:3");
  await rig.sim.run(rig.brokers.get(2)!.close());
  await succeeds(rig, "topic alter orders --replication-factor 2");
  assert.deepEqual((await partitionsOf(rig))[0]?.replicas, [1, 3]);
  assert.match(await fails(rig, "topic alter orders --replication-factor 3"), /expected at most 2/);
});

test(
  "a drain moves leadership first, resumes after Ctrl-C, and removes its throttle",
  slow,
  async () => {
    const rig = await clusterWith("abc", "3:1");
    await interrupted(rig, "broker drain 3 --throttle 1000");
    const [moving] = await partitionsOf(rig);
    assert.deepEqual([moving?.leader, moving?.adding], [1, [2]]);
    assert.match(await fails(rig, "broker remove 3"), /has replicas of 1 partition/);
    await succeeds(rig, "broker drain 3 --throttle 1000");
    assert.deepEqual((await partitionsOf(rig))[0]?.replicas, [1, 2]);
    assert.doesNotMatch(await succeeds(rig, "topic describe orders"), /throttled/);
    assert.match(await fails(rig, "broker remove 3"), /is running/);
    await rig.sim.run(rig.brokers.get(3)!.close());
    await succeeds(rig, "broker remove 3");
    assert.doesNotMatch(await succeeds(rig, "broker list"), /9096/);
  },
);

test(
  "a drain without cordoning also moves a topic that is created while it runs",
  slow,
  async () => {
    const rig = await clusterWith("abc", "3");
    await rig.together(["broker drain 3 --throttle 1000", "topic create late --partitions 3"], {
      apartMs: 1_000,
    });
    const partitions = await partitionsOf(rig);
    assert.deepEqual(
      partitions.map(({ replicas }) => replicas.includes(3)),
      [false, false, false, false],
    );
  },
);

test(
  "with metadata.version 30, a drained broker stays cordoned until the printed command is run",
  slow,
  async () => {
    const rig = await clusterWith("abc", "3");
    await succeeds(rig, "feature upgrade metadata.version=4.3");
    const { err } = await rig.line("broker drain 3");
    assert.match(await succeeds(rig, "broker list"), /9096 .* cordoned/);
    assert.match(await fails(rig, "topic create wide --replication-factor 3"), /cordoned/);
    await rig.kafkaTool("kafka-configs", /kafka-configs.sh (.*)/.exec(err)![1]!);
    await rig.sim.clock.advance(100);
    await succeeds(rig, "topic create wide --replication-factor 3");
  },
);

test(
  "a dead broker is drained despite a throttle, except for partitions with no other replica",
  slow,
  async () => {
    const rig = await clusterWith("abc", "3:1");
    await rig.kafkaTopics(`${AT} --create --topic lone --replica-assignment 3`);
    await rig.sim.run(rig.brokers.get(3)!.close());
    assert.match(
      await fails(rig, "broker drain 3 --throttle 100000"),
      /Cannot move lone-0: it has no leader, and its only replica is on broker 3/,
    );
    assert.deepEqual(
      (await partitionsOf(rig)).map(({ replicas }) => replicas),
      [[3], [1, 2]],
    );
  },
);

test("draining a dead broker redirects a reassignment that targets it", slow, async () => {
  const rig = await clusterWith("abc", "1");
  await interrupted(rig, "topic alter orders --replication-factor 2 --throttle 1000");
  await rig.sim.run(rig.brokers.get(2)!.close());
  await succeeds(rig, "broker drain 2");
  assert.deepEqual((await partitionsOf(rig))[0]?.isr, [1, 3]);
});

async function unregister({ sim, brokers }: CommandRig, ...ids: number[]): Promise<void> {
  await sim.run(async () => {
    for (const id of ids) await brokers.get(id)!.close();

    await using kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: sim });
    for (const id of ids) await kafka.admin().unregisterBroker(id);
    await sim.clock.after(100);
  });
}

async function replicasOf(rig: CommandRig): Promise<string[]> {
  const partitions = await partitionsOf(rig);
  return partitions.map(({ replicas }) => replicas.toSorted((a, b) => a - b).join(""));
}

for (const [line, expected] of [
  ["broker drain 2", "145"],
  ["broker drain 1", "456"],
  ["topic alter orders --replication-factor 2", "14"],
  ["topic alter orders --replication-factor 4", "1456"],
]) {
  test(`${line} replaces the replicas of all unregistered brokers`, slow, async () => {
    const rig = await clusterWith("aaaaaa", "1:2:3");
    await unregister(rig, 2, 3);

    const { code, err } = await rig.line(`${line} --throttle 100000`);

    assert.equal(code, 0, err);
    assert.match(err, /Broker 3 is not registered, so it is removed from 1 partition/);
    assert.deepEqual(await replicasOf(rig), [expected]);
    assert.doesNotMatch(await succeeds(rig, "topic describe orders"), /throttled/);
  });
}

test(
  "a drain keeps the replicas of a registered offline broker, and of a partition without a leader",
  slow,
  async () => {
    const rig = await clusterWith("aaaaa", "1:2:4,2:3:4");
    await rig.sim.run(rig.brokers.get(4)!.close());
    await unregister(rig, 2, 3);

    assert.match(
      await fails(rig, "broker drain 2"),
      /Cannot move orders-1: it has no leader.*running\.$/m,
    );
    assert.deepEqual(await replicasOf(rig), ["145", "234"]);
  },
);

test("a drain with too few brokers suggests a replication factor that is possible", async () => {
  const rig = await clusterWith("aaa", "1:2:3");
  await unregister(rig, 2, 3);

  const err = await fails(rig, "broker drain 2");
  assert.match(err, /from brokers 2, 3.*Start 2 more brokers/);
  assert.deepEqual(await replicasOf(rig), ["123"]);

  await succeeds(rig, /naru (topic alter .*)/.exec(err)![1]!);
  assert.deepEqual(await replicasOf(rig), ["1"]);
});

test(
  "a reassignment to an unregistered broker is skipped by a rebalance, and redirected by a drain",
  slow,
  async () => {
    const rig = await clusterWith("aaaa", "1:2");
    await interrupted(rig, "broker drain 2 --throttle 1000");
    await unregister(rig, 2, 3);
    rig.sim.clock.schedule(60_000, () => rig.stop.abort("SIGINT"));

    assert.match(await fails(rig, "broker rebalance"), /Skipped 1 partition/);
    assert.match(await succeeds(rig, "broker drain 2"), /has no replicas, and is not registered/);
    assert.deepEqual(await replicasOf(rig), ["14"]);
  },
);

test(
  "redirecting a reassignment keeps a new replica that is the only one in sync",
  slow,
  async () => {
    const rig = await clusterWith("aaaa", "2");
    await rig.sim.run(async () => {
      await rig.brokers.get(3)!.close();

      await using kafka = new Kafka({ bootstrapServers: "localhost:9092", runtime: rig.sim });
      const admin = kafka.admin();
      const set = { "unclean.leader.election.enable": "true" };
      await admin.incrementalAlterConfigs([{ type: "topic", name: "orders", set }]);
      await admin.alterPartitionReassignments([
        { topic: "orders", partition: 0, targetReplicas: [1, 3] },
      ]);
      await rig.sim.clock.after(2_000);
    });
    await unregister(rig, 2, 3);

    await succeeds(rig, "broker drain 3");

    assert.deepEqual(await replicasOf(rig), ["14"]);
    assert.doesNotMatch(await succeeds(rig, "broker list"), / 0 bytes/);
  },
);

test("invalid broker, topic and quorum commands fail with actionable messages", async () => {
  const rig = await clusterWith("ab", "1:2");
  for (const [line, expected] of [
    ["broker drain 2", /Start another broker, or reduce the replication factor/],
    ["broker drain 9", /Broker 9 does not exist/],
    ["broker remove two", /expected a whole number/],
    ["topic alter --replication-factor 2", /name of a topic or --all/],
    ["topic alter nobody --replication-factor 2", /Topic '\w+' does not exist/],
    ["quorum remove 100", /0 of the 0 remaining voters are running/],
    ["quorum describe --controllers localhost:1", /Cannot reach a controller/],
  ] as const) {
    assert.match(await fails(rig, line), expected);
  }
  assert.match(await succeeds(rig, "quorum describe"), /100 +leader +localhost:9093/);
});

async function leadersOf(rig: CommandRig, topic: string): Promise<string> {
  const partitions = (await partitionsOf(rig)).filter((each) => each.topic === topic);
  for (const { leader, replicas } of partitions) assert.equal(leader, replicas[0]);
  return partitions
    .map(({ leader }) => leader!)
    .toSorted((a, b) => a - b)
    .join("");
}

test("new replicas take over their share of each topic's leaders", async () => {
  const rig = await clusterWith("abc", "1,1,1,1,1,1");
  await rig.kafkaTopics(`${AT} --create --topic wide --replica-assignment 1${",1".repeat(11)}`);
  await succeeds(rig, "topic alter --all --replication-factor 3");
  assert.equal(await leadersOf(rig, "orders"), "112233");
  assert.equal(await leadersOf(rig, "wide"), "111122223333");
});

test(
  "draining a broker moves its partition leaderships to the empty replacement broker",
  slow,
  async () => {
    const rig = await clusterWith("aaaa", "1:2:3,2:3:1,3:1:2,1:3:2,2:1:3,3:2:1");
    await succeeds(rig, "broker drain 3");
    assert.equal(await leadersOf(rig, "orders"), "112244");
  },
);

test(
  "a rebalance prints its plan, continues after Ctrl-C, and removes its throttle",
  slow,
  async () => {
    const rig = await clusterWith("aaa", "1:2,1:2,1:2");
    const plan = await succeeds(rig, "broker rebalance --dry-run");
    assert.match(plan, /^orders-2 +1,2 +\d,\d$/m);
    assert.match(plan, /Would reassign \d partitions and copy 2 replica/);
    assert.equal(await leadersOf(rig, "orders"), "111");
    for (const partition of [1, 2]) {
      for (let batch = 0; batch < 6; batch += 1)
        await succeeds(rig, `produce orders --partition ${partition}`, "x".repeat(930));
    }
    await interrupted(rig, "broker rebalance --throttle 1000");
    await succeeds(rig, "broker rebalance --throttle 1000");
    assert.equal(await leadersOf(rig, "orders"), "123");
    const replicas = (await partitionsOf(rig)).flatMap((each) => each.replicas);
    assert.equal(replicas.toSorted((a, b) => a - b).join(""), "112233");
    assert.doesNotMatch(await succeeds(rig, "topic describe orders"), /throttled/);
    assert.match(await succeeds(rig, "broker rebalance --dry-run"), /^Would reassign 0 partitions/);
  },
);

test("a rebalance can be limited to leaders and topics, and reports what it skips", async () => {
  const rig = await clusterWith("aaa", "1:2,1:2");
  await rig.kafkaTopics(`${AT} --create --topic other --replica-assignment 1:3,1:3`);
  await succeeds(rig, "broker rebalance orders --leaders-only");
  assert.deepEqual([await leadersOf(rig, "orders"), await leadersOf(rig, "other")], ["12", "11"]);
  assert.match(await fails(rig, "broker rebalance missing"), /does not exist/);
  await rig.sim.run(rig.brokers.get(3)!.close());
  assert.match(await fails(rig, "broker rebalance"), /Skipped 2 partitions .* such as other-0/);
});
