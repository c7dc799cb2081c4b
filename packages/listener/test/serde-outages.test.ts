import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";

const policies = [
  { retry: { attempts: 1 } },
  { retryableTopic: { attempts: 2 } },
  { retry: { attempts: 1 }, transactional: true },
] as const;

for (const policy of policies) {
  test(`a serde outage uses up no attempts: ${JSON.stringify(policy)}`, () =>
    withSimulatedBroker(3, async (sim, kafka) => {
      let isDown = true;
      const value: Serde<string> = {
        serialize: (text) => text,
        deserialize(bytes) {
          if (isDown) throw Object.assign(new Error("unreachable"), { retriable: true });
          return String(bytes);
        },
      };
      const orders = topic("orders", { value });
      await kafka.producer().send(["a", "b"].map((value) => ({ topic: orders, key: "k", value })));
      const [singles, batched]: [unknown[], unknown[]] = [[], []];
      const options = { ...policy, consumer: { autoOffsetReset: "earliest" } } as const;
      await using listeners = new KafkaListeners(kafka);
      listeners.listen(
        orders,
        { ...options, groupId: "one" },
        (text, { attempt }) => void singles.push(`${text}${attempt}`),
      );
      listeners.listen(
        orders,
        { ...options, groupId: "many", batch: true },
        (texts) => void batched.push(...texts),
      );
      await listeners.start();
      await sim.clock.after(20_000);
      isDown = false;
      await sim.clock.after(5_000);
      assert.deepEqual({ singles, batched }, { singles: ["a1", "b1"], batched: ["a", "b"] });
    }));
}
