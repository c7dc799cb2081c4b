// Goal: the broker warns when Kafka's semantics turn a common mistake into a loss or a lockout.
// Method: a durable broker and a client in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";

/** Returns a function that runs a broker on the same directory, and resolves to its warnings. */
function machine() {
  const sim = simulatedRuntime({ seed: 1 });
  const runtime = sim.node("broker");

  const run = async (use: (kafka: Kafka) => Promise<unknown>, config: Record<string, string>) => {
    const lines: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void lines.push(line) };
    await using _broker = await startBroker({
      runtime,
      logger,
      dataDir: "/data",
      config: { listeners: "PLAINTEXT://localhost:9092", ...config },
    });
    await using kafka = new Kafka({
      bootstrapServers: "localhost:9092",
      runtime,
      logger: silentLogger,
    });
    await use(kafka);
    return lines.join("\n");
  };
  return (use: (kafka: Kafka) => Promise<unknown>, config = {}) => sim.run(run(use, config));
}

const alterBroker = (changes: object) => (kafka: Kafka) =>
  kafka.admin().incrementalAlterConfigs([{ type: "broker", name: "1", ...changes }]);
const idle = async () => {};

test("compaction reports the records that it deletes for lack of a key", async () => {
  const warnings = await machine()(async (kafka) => {
    const producer = kafka.producer();
    for (const key of [null, "a", null, "a"]) await producer.send({ topic: "t", key, value: "" });

    const set = { "cleanup.policy": "compact", "segment.ms": "1000" };
    await kafka.admin().incrementalAlterConfigs([{ type: "topic", name: "t", set }]);
    await kafka.runtime.clock.after(2_000);
    await producer.send({ topic: "t", key: "b", value: "" });
    await kafka.runtime.clock.after(60_000);
  });

  assert.equal(warnings, "t-0: compaction deleted 2 record(s) without a key.");
});

test("the deletion of an internal topic is a warning", async () => {
  const warnings = await machine()(async (kafka) => {
    await kafka.admin().listConsumerGroupOffsets("g");
    await kafka.admin().deleteTopics(["__consumer_offsets"]);
  });

  assert.match(warnings, /Deleted internal topic __consumer_offsets/);
});

test("a start reports a static setting that a dynamic value overrides", async () => {
  const run = machine();
  await run(alterBroker({ set: { "log.retention.ms": "3600000" } }));

  assert.equal(await run(idle), "");
  assert.equal(await run(idle, { "log.retention.hours": "1" }), "");
  assert.match(
    await run(idle, { "log.retention.hours": "720" }),
    /^log.retention.hours has no effect.* --entity-name 1 --delete-config log.retention.ms \[/,
  );
});

test("the advice for a dynamic max.connections=0 restores access", async () => {
  const run = machine();
  await run(alterBroker({ set: { "max.connections": "0" } }));
  assert.match(await run(idle), /max.connections=0 rejects all clients.* add a listener/);

  await run(alterBroker({ delete: ["max.connections"] }), {
    listeners: "PLAINTEXT://localhost:9092,OTHER://localhost:9094",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,OTHER:PLAINTEXT,CONTROLLER:PLAINTEXT",
  });

  assert.equal(await run((kafka) => kafka.admin().listTopics()), "");
});

test("a retention time that is also set in a smaller unit is reported", async () => {
  const warnings = await machine()(idle, {
    "log.retention.ms": "3000",
    "log.retention.hours": "720",
  });

  assert.match(warnings, /^.*log.retention.hours has no effect, because log.retention.ms .*$/);
});

test("an unknown dynamic key is reported", async () => {
  const warnings = await machine()(alterBroker({ set: { "retention.ms": "-1" } }));

  assert.match(warnings, /retention.ms is not a known broker configuration/);
});
