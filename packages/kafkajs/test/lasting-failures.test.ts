import assert from "node:assert/strict";
import { test } from "node:test";
import { logLevel } from "@naru/kafkajs";
import { groupId, collectInto, withTestCluster, topic } from "./test-cluster.ts";

const failures = [
  ["Heartbeat", "UNKNOWN_SERVER_ERROR", 1, /^$/],
  ["Fetch", "UNKNOWN_SERVER_ERROR", Infinity, /^.*UNKNOWN_SERVER_ERROR.*\n.*recovered\.$/],
  ["OffsetCommit", "GROUP_ID_NOT_FOUND", 1, /^Offsets were not committed.*$/],
  ["OffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS", Infinity, /^Offsets were not.*\n.*recovered\.$/],
] as const;

for (const [api, error, times, expected] of failures) {
  test(`a consumer resumes after ${error} from ${api}, and does not repeat a warning`, () =>
    withTestCluster(async (world) => {
      const lines: string[] = [];
      const values: string[] = [];
      const kafka = world.newKafka({
        logLevel: logLevel.WARN,
        logCreator: () => (entry) => void lines.push(entry.log.message),
      });
      const consumer = kafka.consumer({ groupId });
      await consumer.subscribe({ topic, fromBeginning: true });
      await consumer.run(collectInto(values));

      const fault = world.cluster.failNext({ api, error, times });
      await world.send("a");
      await world.clock.after(40_000);
      fault.clear();
      await world.send("b");
      await world.until(async () => (await world.committedOffsets())[0] === "2");

      assert.deepEqual(values, ["a", "b"]);
      assert.match(lines.filter((line) => !line.includes("coordinator of")).join("\n"), expected);
    }));
}

test("a send with an unknown producer id logs how to recover", () =>
  withTestCluster(async (world) => {
    const lines: string[] = [];
    const kafka = world.newKafka({
      logLevel: logLevel.WARN,
      logCreator: () => (entry) => void lines.push(entry.log.message),
    });
    const producer = kafka.producer({ transactionalId: "payments" });
    await producer.connect();
    const transaction = await producer.transaction();

    const type = "INVALID_PRODUCER_ID_MAPPING";
    world.cluster.failNext({ api: "Produce", error: type });
    await assert.rejects(transaction.send({ topic, messages: [{ value: "a" }] }), { type });

    assert.match(lines.join("\n"), /disconnect and connect/);
  }));
