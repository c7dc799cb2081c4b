import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { test } from "node:test";
import { KafkaListeners, type ListenerOptions } from "@naru/listener";
import { withQueue } from "./share-cluster.ts";

const kinds: Record<string, ListenerOptions> = {
  plain: {},
  batch: { batch: true },
  transactional: { transactional: true },
  share: { groupType: "share" },
  "retry topic": { retryableTopic: { attempts: 2 } },
};

for (const [kind, options] of Object.entries(kinds)) {
  for (const expected of ["registration", "startup"]) {
    test(`a ${kind} listener keeps the async context of its ${expected}`, () =>
      withQueue(async ({ kafka }) => {
        const tenant = new AsyncLocalStorage<string>();
        const listeners = new KafkaListeners(kafka);
        const seen: (string | undefined)[] = [];
        const handler = (): void => {
          seen.push(tenant.getStore());
          tenant.enterWith("previous record");
          if (seen.length === 1) throw new Error("deadlock");
        };
        const all = { ...options, groupId: "g", autoStartup: expected === "startup" };
        const listener = tenant.run("registration", () => listeners.listen("t", all, handler));
        listener.on("failed", () => seen.push(tenant.getStore()));

        await tenant.run("request", () => kafka.admin().createTopic({ name: "t" }));
        await tenant.run("startup", () => listeners.start());
        await tenant.run("request", async () => {
          await listeners.close();
          await listeners.start();
          await listener.start();
          await kafka.runtime.clock.after(10_000);
          listener.pause();
          await kafka.producer().send({ topic: "t", value: "a" });
          listener.resume();
        });
        await kafka.runtime.clock.after(20_000);
        await listeners.close();

        assert.deepEqual(seen, [expected, expected, expected]);
      }));
  }
}
