// Names and messages that a Kafka client chose must not control the terminal or forge a line.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { silentLogger } from "@naru/runtime";
import { CommandRig } from "./command.fixture.ts";

const HOSTILE = "x\u001b[2J\nforged\u009b";

test("commands escape control characters in client-supplied names", slow, async () => {
  const rig = await CommandRig.start();
  const kafka = new Kafka({ runtime: rig.sim, logger: silentLogger, clientId: HOSTILE });
  await rig.sim.run(async () => {
    const headers = { "kafka_dlt-original-topic": "orders", "kafka_dlt-exception-fqcn": HOSTILE };
    await kafka.producer().send({ topic: "orders-dlt", key: HOSTILE, value: HOSTILE, headers });
    await kafka
      .producer({ transactionalId: HOSTILE })
      .transaction((each) => each.send({ topic: "orders", value: "a" }));
    const consumer = kafka.consumer({
      groupId: HOSTILE,
      topics: ["orders"],
      autoOffsetReset: "earliest",
    });
    while ((await consumer.poll({ timeoutMs: 100 })).length === 0);
    await consumer.commit();
  });
  const server = "--bootstrap-server localhost:9092";
  const runs = [
    ...["lag", "group list", "transaction list", "dlt list", "dlt show orders-dlt"].flatMap(
      (line) => [() => rig.line(line), () => rig.line(`${line} --json`)],
    ),
    () => rig.naru(["group", "members", HOSTILE]),
    () => rig.naru(["lag", HOSTILE]),
    () => rig.kafkaTool("kafka-consumer-groups", `${server} --list`),
    () => rig.kafkaTool("kafka-consumer-groups", `${server} --describe --all-groups`),
    () => rig.kafkaTool("kafka-transactions", `${server} list`),
  ];
  for (const run of runs) {
    const { out, err } = await run();
    assert.match(out, /x\\u001b\[2J\\(n|u000a)forged\\u009b/, err);
    assert.doesNotMatch(out, /(?![\n\t])[^ -~\u0080-\u00ff]|^forged/m);
  }
});
