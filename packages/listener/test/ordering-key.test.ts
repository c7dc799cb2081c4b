import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners, type ListenerOptions, type OrderingKey } from "@naru/listener";

const consumer = { autoOffsetReset: "earliest" } as const;

/** Runs a handler of one second on records with the Kafka key "é", one for each ordering key. */
async function run(keys: readonly (() => unknown)[], options: ListenerOptions = {}) {
  const result = { startSeconds: [] as number[], dead: [] as string[], stopped: [] as string[] };
  await withSimulatedBroker(1, async (sim, kafka) => {
    const orderingKey = (({ value }) => keys[Number(value)]!()) as OrderingKey;
    let firstMs: number | undefined;
    const listener = new KafkaListeners(kafka).listen(
      "t",
      { groupId: "g", ordering: "key", orderingKey, concurrency: 9, consumer, ...options },
      async (message) => {
        firstMs ??= sim.clock.monotonicMs();
        for (const each of [message].flat())
          result.startSeconds[Number(each)] = Math.round(
            (sim.clock.monotonicMs() - firstMs) / 1_000,
          );
        await sim.clock.after(1_000);
      },
    );
    listener.on("dead", ({ error }) => result.dead.push(`${error.name}: ${error.message}`));

    await kafka.producer().send(keys.map((_, at) => ({ topic: "t", key: "é", value: String(at) })));
    await listener.start();
    await sim.clock.after(20_000);
    result.stopped = listener.state().stoppedPartitions.map(({ reason }) => reason);
  });
  return result;
}

for (const [name, keys, startSeconds] of [
  ["different ordering keys run concurrently", ["a", "b", "a", "", ""], [0, 0, 1, 0, 1]],
  ["null is unordered", [null, null, "null"], [0, 0, 0]],
  ["undefined is the Kafka key", [undefined, "é", undefined, "e"], [0, 1, 2, 0]],
  [
    "keys with the same bytes are equal",
    [7, 7n, "7", Uint8Array.of(0, 55).subarray(1)],
    [0, 1, 2, 3],
  ],
  ["invalid UTF-8 stays distinct", [Uint8Array.of(0xfe), Uint8Array.of(0xff)], [0, 0]],
] as const) {
  test(name, async () => {
    const result = await run(keys.map((key) => () => key));

    assert.deepEqual(result, { startSeconds, dead: [], stopped: [] });
  });
}

const prefix = "t-0 at offset 1: orderingKey failed.";

for (const batch of [false, true]) {
  test(`an exception stops the partition, or dead-letters its record (batch: ${batch})`, async () => {
    const keys = [() => "a", () => assert.fail(new SyntaxError("not JSON")), () => "a"];
    const reason = `${prefix} SyntaxError: not JSON`;

    assert.deepEqual(await run(keys, { batch }), {
      startSeconds: [0],
      dead: [],
      stopped: [reason],
    });

    const { startSeconds, dead } = await run(keys, { batch, retryableTopic: {} });
    assert.deepEqual([Object.keys(startSeconds), dead], [["0", "2"], [`Reject: ${reason}`]]);
  });
}

test("an object or a promise is not accepted as an ordering key", async () => {
  const keys = [() => "a", () => ({ id: 1 }), () => Promise.reject(new Error("too late"))];
  const { dead } = await run(keys, { retry: { attempts: 5 } });

  assert.match(
    dead[0]!,
    /offset 1: orderingKey failed. TypeError: it returned a value of type object/,
  );
  assert.match(dead[1]!, /offset 2: orderingKey failed. TypeError: it returned a promise/);
});
