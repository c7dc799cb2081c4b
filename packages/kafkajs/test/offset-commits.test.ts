import assert from "node:assert/strict";
import { test } from "node:test";
import { collectPayloads } from "./observations.ts";
import { withTestCluster } from "./test-cluster.ts";

test("a message that fails in the middle of a batch is retried, and no other is repeated", () =>
  withTestCluster(async (world) => {
    await world.send("abcd");
    let calls = "";
    await world.startConsumer({
      async eachMessage({ message }) {
        calls += String(message.value);
        if (calls === "ab") throw new Error("down");
      },
    });
    await world.until(async () => (await world.committedOffsets())[0] === "4");
    assert.equal(calls, "abbcd");
  }));

test("autoCommitThreshold commits the offset after the last processed message", () =>
  withTestCluster(async (world) => {
    const consumer = await world.startConsumer({
      autoCommitThreshold: 2,
      eachMessage: async () => {},
    });
    const commits = collectPayloads(consumer, "COMMIT_OFFSETS");
    await world.send("abcde");
    await world.until(async () => (await world.committedOffsets())[0] === "5");
    await consumer.disconnect();
    assert.deepEqual(
      commits.map(({ topics }) => topics[0]!.partitions[0]!.offset),
      ["2", "4", "5"],
    );
  }));
