import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { deferred } from "@naru/runtime";
import { besideBroker } from "../client/simulated-cluster.ts";

test("key and value of asynchronous serdes are decoded once, before the handler is called", () =>
  besideBroker(1, async (_, kafka) => {
    const decoded: string[] = [];
    const serde: Serde<number> = {
      async: true,
      serialize: String,
      deserialize: async (bytes) => {
        decoded.push(String(bytes));
        return Number(bytes);
      },
    };
    const numbers = topic("t", { key: serde, value: serde });
    await kafka.producer().send({ topic: numbers, key: 1, value: 2 });
    const listeners = new KafkaListeners(kafka);
    const seen = deferred<unknown>();
    listeners.listen(numbers, {}, (message, { key, value }) => seen.resolve([message, key, value]));
    await listeners.start();
    assert.deepEqual(await seen.promise, [2, 1, 2]);
    assert.deepEqual(decoded, ["1", "2"]);
    await listeners.close();
  }));
