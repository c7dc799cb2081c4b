// Runs applications with only the ACLs that the security page lists for them.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { test } from "node:test";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { CommandRig } from "../command.fixture.ts";

const page = fs.readFileSync(
  new URL("../../../../docs/operating/security.md", import.meta.url),
  "utf8",
);

/** Starts a broker, applies the page's commands for a user, and connects as that user. */
async function connectAs(username: string, topics: string) {
  const rig = await CommandRig.start({
    listeners: "PLAINTEXT://localhost:9092,SASL_PLAINTEXT://localhost:9094",
    "sasl.enabled.mechanisms": "SCRAM-SHA-256",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "transaction.state.log.num.partitions": 1,
    "offsets.topic.num.partitions": 1,
  });
  const password = "secret";
  await rig.kafkaTool(
    "kafka-configs",
    `--bootstrap-server localhost:9092 --alter --user ${username} --add-config SCRAM-SHA-256=[password=${password}]`,
  );
  await rig.line(`topic create ${topics} --partitions 1`);

  for (const [, line] of page.matchAll(new RegExp(`^naru (acl allow ${username} .*)`, "gm")))
    assert.equal((await rig.line(line!.replaceAll("'", ""))).code, 0, line);

  const warnings: string[] = [];
  const log = (line: string): void => void warnings.push(line);
  const kafka = new Kafka({
    bootstrapServers: "localhost:9094",
    sasl: { mechanism: "SCRAM-SHA-256", username, password },
    runtime: rig.sim,
    logger: { ...silentLogger, warn: log, error: log },
  });
  return { rig, kafka, warnings };
}

for (const groupType of ["consumer", "share"] as const) {
  test(`a ${groupType} group listener with retry topics needs no other ACLs`, async () => {
    const { rig, kafka, warnings } = await connectAs("worker", "jobs");
    const attempts: number[] = [];
    const options = { groupId: "workers", groupType, retryableTopic: { attempts: 2 } };
    const listener = new KafkaListeners(kafka).listen("jobs", options, (_, { attempt }) => {
      attempts.push(attempt);
      throw new Error("failed");
    });

    await rig.line("produce jobs", "a\n");
    if (groupType === "share") {
      const setting = "--alter --group workers --add-config share.isolation.level=read_committed";
      await assert.rejects(rig.sim.run(listener.start()), new RegExp(`${setting}$`));
      await rig.kafkaTool("kafka-configs", `--bootstrap-server localhost:9092 ${setting}`);
    }
    await rig.sim.run(listener.start());
    await rig.sim.run(rig.sim.clock.after(10_000));

    assert.deepEqual(attempts, [1, 2]);
    assert.equal((await rig.line("consume jobs-dlt --from-beginning --max-messages 1")).out, "a\n");
    assert.doesNotMatch(warnings.join(), /AUTHORIZATION|cannot read/);
  });
}

test("an existing share group starts without the ACL to set its isolation level", async () => {
  const { rig, kafka } = await connectAs("worker", "jobs");
  const start = { topic: "jobs", partition: 0, startOffset: 0 };
  await rig.sim.run(kafka.admin().alterShareGroupOffsets("workers", [start]));

  const options = { groupId: "workers", groupType: "share" } as const;
  await rig.sim.run(new KafkaListeners(kafka).listen("jobs", options, () => {}).start());
});

test("an exactly-once streams application needs no other ACLs", async () => {
  const { rig, kafka, warnings } = await connectAs("app", "lines word-counts");
  await rig.line("produce lines", "a\na\n");
  const builder = new StreamsBuilder();
  const text = { key: serdes.string, value: serdes.string };
  const counts = builder
    .stream(topic("lines", text))
    .groupBy((_key, word) => word)
    .count({ store: "counts" });
  counts.toStream().mapValues(String).to(topic("word-counts", text));
  const options = { applicationId: "word-count" };

  await rig.sim.run(async () => {
    await using streams = new KafkaStreams(kafka, builder, options);
    await streams.start();
    await rig.sim.clock.after(65_000);
    assert.equal(await streams.store(counts).get("a"), 2);
  });
  assert.deepEqual(warnings, []);
});
