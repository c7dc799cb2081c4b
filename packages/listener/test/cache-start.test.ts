import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";

for (const consumer of [{}, { isolationLevel: "read_committed" }] as const) {
  test(`without a group, start includes a record behind an open transaction: ${JSON.stringify(consumer)}`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const open = await kafka.producer({ transactionalId: "p" }).beginTransaction();
      await open.send({ topic: "t", value: "aborted" });
      await kafka.producer().send({ topic: "t", value: "acknowledged" });
      sim.clock.schedule(3_000, () => void open.abort());

      const listeners = new KafkaListeners(kafka);
      const values: string[] = [];
      listeners.listen("t", { consumer }, (value) => void values.push(value));
      await listeners.start();

      assert.deepEqual(values, ["acknowledged"]);
    }));
}
