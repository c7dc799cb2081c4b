// Goal: an isolated key is fetched again only as it makes progress, although the input of other
// partitions changes its part of the memory.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";

const [PARTITIONS, HOT_COUNT, VALUE_BYTES] = [6, 1_000, 1_000];

/** Runs a hot key beside live input. Returns `rereadBytes` every 10 s, and the key's count. */
async function run({ isFailing = false, seconds = 30 }) {
  const result = { rereadBytes: [] as number[], hotCount: 0 };

  await withSimulatedBroker(PARTITIONS, async ({ clock }, kafka) => {
    const producer = kafka.producer({ batchSize: 8_192 });
    const value = "x".repeat(VALUE_BYTES);
    await producer.send(
      Array.from({ length: HOT_COUNT }, () => ({ topic: "t", key: "hot", value })),
    );

    const options = {
      groupId: "g",
      ordering: "key",
      concurrency: 50,
      maxBufferedBytes: 1_000_000,
      consumer: { autoOffsetReset: "earliest" },
    } as const;
    const listener = new KafkaListeners(kafka).listen("t", options, async (_, { key }) => {
      if (String(key) === "hot" && isFailing) throw new Error("the account is locked");
      await clock.after(String(key) === "hot" ? 50 : 200);
      if (String(key) === "hot") result.hotCount += 1;
    });
    await listener.start();

    for (let round = 1; round <= 2 * seconds; round += 1) {
      const keys = Array.from({ length: 20 }, (_, at) => `${round}-${at}`);
      await producer.send(keys.map((key) => ({ topic: "t", key, value })));
      await clock.after(500);
      if (round % 20 === 0) result.rereadBytes.push(listener.state().rereadBytes!);
    }
  });
  return result;
}

test(
  "the rereads of a slow key are proportional to its records, and it keeps its pace",
  slow,
  async () => {
    const { rereadBytes, hotCount } = await run({ seconds: 60 });

    assert.equal(hotCount, HOT_COUNT);
    assert.ok(rereadBytes.at(-1)! > 0, "the key was not isolated");
    assert.ok(rereadBytes.at(-1)! < 2.5 * HOT_COUNT * VALUE_BYTES, rereadBytes.join());
  },
);

test("a key that makes no progress is not fetched again", slow, async () => {
  const { rereadBytes } = await run({ isFailing: true });

  assert.equal(rereadBytes.at(-1), rereadBytes[0], rereadBytes.join());
});
