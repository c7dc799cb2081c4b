import assert from "node:assert/strict";
import { test } from "node:test";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";
import {
  Kafka,
  logLevel,
  type ConsumerConfig,
  type ConsumerRunConfig,
  type KafkaMessage,
} from "@naru/kafkajs";
import { simulatedRuntime } from "@naru/runtime/simulated";

const config = { "offsets.topic.num.partitions": 1 };
const COUNT = 100;

/** Starts a consumer that is in the middle of a long batch. */
async function start(options: Partial<ConsumerConfig>, handler = "eachMessage") {
  const sim = simulatedRuntime({ seed: 1, isFast: true });
  let machine = sim.node(BROKER);
  const startBroker = () => sim.run(startBrokerOn((machine = machine.kill()), config));
  const broker = await startBroker();
  const wait = (seconds: number) => sim.run(sim.clock.after(seconds * 1_000));

  const operator = clientOn(sim.node("operator"));
  const records = Array.from({ length: COUNT }, () => ({ topic: "t", value: "" }));
  const fill = () => sim.run(operator.producer().send(records));
  await fill();

  const settings = {
    brokers: [`${BROKER}:9092`],
    runtime: sim.node("app"),
    logLevel: logLevel.NOTHING,
  };
  const consumer = new Kafka(settings).consumer({ groupId: "g", ...options });
  const seen = { offsets: [] as number[], memberIds: new Set<string>(), crashCount: 0 };
  consumer.on(consumer.events.CRASH, () => (seen.crashCount += 1));
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => seen.memberIds.add(payload.memberId));

  const handle = ({ offset }: KafkaMessage) => {
    seen.offsets.push(Number(offset));
    return sim.clock.after(1_000);
  };
  const eachBatch: ConsumerRunConfig["eachBatch"] = async ({ batch, heartbeat }) => {
    for (const message of batch.messages) await handle(message).then(heartbeat);
  };
  await sim.run(async () => {
    await consumer.subscribe({ topic: "t", fromBeginning: true });
    await consumer.run(
      handler === "eachBatch" ? { eachBatch } : { eachMessage: ({ message }) => handle(message) },
    );
  });
  await wait(5);
  return { sim, broker, startBroker, wait, fill, admin: operator.admin(), seen };
}

const members: Partial<ConsumerConfig>[] = [
  {},
  { groupInstanceId: "a" },
  { groupProtocol: "consumer" },
  { groupProtocol: "consumer", groupInstanceId: "a" },
];
for (const options of sample(members)) {
  for (const seconds of sample([70, 31, 34, 37, 46, 50, 54])) {
    test(`an outage of ${seconds} s repeats nothing with ${JSON.stringify(options)}`, async () => {
      const { sim, broker, startBroker, wait, seen } = await start(options);
      await sim.run(broker.close());
      await wait(seconds);
      const count = seen.offsets.length;

      await startBroker();
      await wait(15);
      assert.ok(seen.offsets.length > count);
      assert.deepEqual(seen.offsets, [...seen.offsets.keys()]);
      if (seconds === 70) assert.ok(seen.crashCount > 0);
      if (seconds === 70 && options.groupInstanceId === undefined)
        assert.equal(seen.memberIds.size, 1);
    });
  }

  test(`a removed member does not overwrite later offsets with ${JSON.stringify(options)}`, async () => {
    const { sim, wait, admin, seen } = await start(options);
    sim.links.partition(["app"], [BROKER]);
    await wait(100);
    await sim.run(admin.alterConsumerGroupOffsets("g", [{ topic: "t", partition: 0, offset: 98 }]));
    const count = seen.offsets.length;

    sim.links.heal();
    await wait(60);
    assert.deepEqual(seen.offsets.slice(count), [98, 99]);
  });
}

test("a crashed member leaves if the broker returns while it stops", async () => {
  const { sim, broker, startBroker, wait, admin, seen } = await start({
    retry: { restartOnFailure: async () => false },
  });
  await sim.run(broker.close());
  await wait(34);
  await startBroker();
  await wait(8);

  const [group] = await sim.run(admin.describeConsumerGroups(["g"]));
  assert.deepEqual([seen.crashCount, group?.members.length], [1, 0]);
});

test("heartbeat() does not return once a rebalance may have completed without the member", async () => {
  const { sim, wait, seen } = await start(
    { sessionTimeout: 180_000, rebalanceTimeout: 20_000 },
    "eachBatch",
  );
  sim.links.partition(["app"], [BROKER]);
  await wait(60);
  assert.ok(seen.offsets.length <= 26, `${seen.offsets.length} records`);
});

const longSession = { sessionTimeout: 180_000, rebalanceTimeout: 20_000 };

test("heartbeat() waits through an outage that the session outlasts", async () => {
  const { sim, broker, startBroker, wait, seen } = await start(longSession, "eachBatch");
  await sim.run(broker.close());
  await wait(40);
  await startBroker();
  await wait(20);

  assert.ok(seen.offsets.length > 30);
  assert.deepEqual(seen.offsets, [...seen.offsets.keys()]);
});

test("a waiting heartbeat() throws if the member was removed", async () => {
  const { sim, wait, admin, seen } = await start(longSession, "eachBatch");
  sim.links.partition(["app"], [BROKER]);
  await wait(30);
  await sim.run(admin.removeMembersFromConsumerGroup("g"));
  await sim.run(admin.alterConsumerGroupOffsets("g", [{ topic: "t", partition: 0, offset: 98 }]));
  const count = seen.offsets.length;

  sim.links.heal();
  await wait(40);
  assert.deepEqual(seen.offsets.slice(count), [98, 99]);
});

test("progress in a topic that was recreated during the outage is discarded", async () => {
  const { sim, broker, startBroker, wait, fill, admin, seen } = await start({});
  await sim.run(broker.close());
  await wait(70);
  const count = seen.offsets.length;

  sim.links.partition(["app"], [BROKER]);
  await startBroker();
  await sim.run(admin.deleteTopic("t"));
  await sim.run(admin.createTopic({ name: "t" }));
  await fill();
  sim.links.heal();

  await wait(20);
  assert.deepEqual([seen.offsets[count], seen.memberIds.size], [0, 1]);
});
