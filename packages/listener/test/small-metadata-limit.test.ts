import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";

for (const [limit, skippedCountMin] of [
  [64, 100],
  [0, 0],
] as const) {
  test(`a broker with offset.metadata.max.bytes=${limit} gets the ranges that fit, with one warning`, (context) =>
    withSimulatedBroker(
      1,
      async (sim, kafka) => {
        const warn = context.mock.method(kafka.logger, "warn");
        await kafka.producer().send(Array.from({ length: 600 }, () => ({ topic: "t", value: "" })));
        const options = {
          groupId: "g",
          ordering: "none",
          consumer: { autoOffsetReset: "earliest" },
        } as const;
        const handleUnless = async (fails: (offset: number) => boolean): Promise<number[]> => {
          const handled: number[] = [];
          await using listeners = new KafkaListeners(kafka);
          listeners.listen("t", options, (_, { offset }) => {
            if (fails(offset)) throw new Error("the account is locked");
            handled.push(offset);
          });
          await listeners.start();
          await sim.clock.after(3_000);
          return handled;
        };

        const first = await handleUnless((offset) => offset % 10 === 5);
        const second = await handleUnless(() => false);

        assert.equal(second[0], 5);
        assert.equal(new Set([...first, ...second]).size, 600);
        assert.ok(second.length <= 595 - skippedCountMin, `${second.length}`);
        const warnings = warn.mock.calls.map((call) => call.arguments[0]);
        assert.equal(warnings.filter((text) => /offset metadata/.test(text)).length, 1);
      },
      { config: { "offsets.topic.num.partitions": 1, "offset.metadata.max.bytes": limit } },
    ));
}
