import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const INTERVAL_MS = 300_000;

/** Closes an idle consumer, after one record if `handlerMs` is set. Returns its events. */
async function eventsAfterIdling({
  groupProtocol = "classic" as "classic" | "consumer",
  idleMs = 0,
  handlerMs = 0,
  revokeMs = 0,
}): Promise<string[]> {
  const events: string[] = [];
  await withSimulatedBroker(1, async ({ clock }, kafka) => {
    await kafka.admin().createTopic({ name: "a" });
    const consumer = kafka.consumer({
      groupId: "g",
      topics: ["a"],
      groupProtocol,
      onPartitionsLost: () => void events.push("lost"),
      onPartitionsRevoked: () => clock.after(revokeMs).then(() => void events.push("revoked")),
    });
    const handled = Promise.withResolvers<void>();
    const loop = consumer.forEach(async () => {
      await clock.after(handlerMs);
      events.push("handled");
      handled.resolve();
      consumer.stop();
    });

    await clock.after(idleMs);
    if (handlerMs > 0) {
      await kafka.producer().send({ topic: "a", value: "" });
      await handled.promise;
    }
    await consumer.close();
    await loop;
  });
  return events;
}

for (const groupProtocol of ["classic", "consumer"] as const) {
  for (const idleMs of [INTERVAL_MS - 1_000, 2 * INTERVAL_MS - 1_000]) {
    const title = `after ${idleMs} ms without records, with the ${groupProtocol} protocol`;

    test(`a handler has the whole poll interval ${title}`, async () => {
      const options = { groupProtocol, idleMs };
      const timely = await eventsAfterIdling({ ...options, handlerMs: INTERVAL_MS - 1_000 });
      const late = await eventsAfterIdling({ ...options, handlerMs: INTERVAL_MS + 1_000 });

      assert.deepEqual(timely, ["handled", "revoked"]);
      assert.deepEqual(late, ["lost", "handled"]);
    });

    test(`a closing consumer keeps its partitions until they are revoked, ${title}`, async () => {
      const events = await eventsAfterIdling({ groupProtocol, idleMs, revokeMs: 2_000 });

      assert.deepEqual(events, ["revoked"]);
    });
  }
}

test("a position lookup in a rebalance callback does not extend a handler's interval", () =>
  withSimulatedBroker(1, async ({ clock }, kafka) => {
    await kafka.producer().send({ topic: "a", value: "" });
    const consumer = kafka.consumer({
      groupId: "g",
      topics: ["a"],
      groupProtocol: "consumer",
      onPartitionsAssigned: async (added) => void (await consumer.startingPositions(added)),
    });
    const loop = consumer.forEach(() => clock.after(INTERVAL_MS + 20_000));

    await clock.after(INTERVAL_MS / 2);
    await kafka.admin().createPartitions([{ name: "a", totalCount: 2 }]);
    await clock.after(INTERVAL_MS / 2 - 10_000);
    assert.equal(consumer.assignment().length, 2);
    await clock.after(20_000);
    assert.equal(consumer.assignment().length, 0);

    await consumer.close();
    await loop;
  }));
