// Goal: Naru accepts its own tuning advice.
// Method: pass each part of every profile to the API that it is for, on a simulated cluster.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, serdes, topic } from "@naru/client";
import { fromProperties, fromSpring } from "@naru/client/config";
import { camelCase } from "@naru/config";
import { slow } from "@naru/harness/test-size";
import { goals, profile, type Goal } from "@naru/lab/tools";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { startCluster } from "@naru/testing";
import { CommandRig } from "../command.fixture.ts";

const goalPairs = goals.flatMap((first) => goals.map((second): [Goal, Goal] => [first, second]));

function copier(): StreamsBuilder {
  const text = { key: serdes.string, value: serdes.string };
  const builder = new StreamsBuilder();
  builder.stream(topic("in", text)).to(topic("out", text));
  return builder;
}

for (const order of goalPairs) {
  const isSingle = order[0] === order[1];

  test(`every API runs with the profile of ${order.join()}`, isSingle ? {} : slow, async () => {
    const options = profile(...order);
    const internalTopics = {
      "offsets.topic.num.partitions": 1,
      "transaction.state.log.num.partitions": 1,
    };
    const cluster = await startCluster({
      time: "virtual",
      config: { ...internalTopics, ...options.broker },
    });
    const { bootstrapServers } = cluster;
    const kafka = new Kafka({ bootstrapServers, runtime: cluster.runtime("app") });

    await cluster.run(async () => {
      for (const name of ["in", "out"]) await kafka.admin().createTopic({ name, ...options.topic });
      await kafka.producer({ ...options.producer }).send({ topic: "in", key: "k", value: "v" });
      await new KafkaStreams(kafka, copier(), { applicationId: "s", ...options.streams }).start();

      const { consumer } = options;
      const member = kafka.consumer({ ...consumer, groupId: "c", topics: ["out"] });
      await member.forEach(() => member.stop());
      await member.close();
      const offsets = await kafka.admin().listConsumerGroupOffsets({ groupId: "c" });
      assert.ok(offsets.some(({ offset }) => offset >= 1));

      const handled = Promise.withResolvers<unknown>();
      const listeners = new KafkaListeners(kafka);
      listeners.listen("out", { groupId: "l", consumer }, (value) => handled.resolve(value));
      await listeners.start();
      assert.equal(await handled.promise, "v");
      await listeners.close();

      const [committed] = await kafka.admin().listConsumerGroupOffsets({ groupId: "l" });
      assert.ok(committed!.offset >= 1);
    });
  });
}

test("clients and streams accept the Spring file of every profile without a warning", async () => {
  const rig = await CommandRig.start();
  const logger = { ...silentLogger, warn: (note: string) => assert.fail(note) };

  for (const order of goalPairs) {
    const { out } = await rig.line(`lab profile ${order.join()} --format spring`);
    const kafka = new Kafka({ ...fromSpring(out, { logger }), runtime: rig.sim });
    kafka.producer();
    kafka.consumer({ groupId: "g" });
    assert.ok(new KafkaStreams(kafka, copier(), { applicationId: "s" }));
    await rig.sim.run(kafka.close());
  }
});

test("properties and JSON have the settings of profile(), and those for Java only", async () => {
  const rig = await CommandRig.start();
  const texts = (values: object = {}): string[] =>
    Object.entries(values).map(([key, value]) => `${camelCase(key)}=${value}`);

  for (const order of goalPairs) {
    const print = async (format: string): Promise<string> =>
      (await rig.line(`lab profile ${order.join()} --format ${format}`)).out;
    const json = JSON.parse(await print("json")) as Record<string, object>;
    const properties = await print("properties");
    const { topic: newTopic, producer, consumer, streams, broker } = profile(...order);
    const { configs, ...replicas } = newTopic;
    const standby = order.includes("availability") ? { numStandbyReplicas: 1 } : {};
    const expected = {
      producer,
      consumer: { ...consumer, ...(order.includes("durability") && { enableAutoCommit: false }) },
      topic: { ...configs, ...replicas },
      broker,
      streams: { ...streams, ...standby },
    };

    for (const [scope, values] of Object.entries(expected))
      assert.deepEqual(texts(json[scope]).sort(), texts(values).sort(), scope);
    assert.deepEqual(
      properties.match(/^[^#\n].*/gm),
      Object.values(json).flatMap((values) => Object.entries(values).map((each) => each.join("="))),
    );
    assert.ok(fromProperties(properties, { logger: silentLogger }));
  }
});

test("every output marks manual commits and standby replicas as Java only", async () => {
  const rig = await CommandRig.start();
  await rig.line("topic create orders");

  for (const flags of ["", " --format properties", " --format spring", " --format json"]) {
    const { out, err } = await rig.line(`lab profile durability,availability${flags}`);
    assert.match(out + err, /Java only: call commitSync[^]*Only Kafka Streams in Java/);
  }
  assert.match((await rig.line("lab profile durability --topic orders")).out, /Omit it in Naru/);
  assert.match((await rig.line("lab profile durability")).out, /skips records with \S+=latest/);
});
