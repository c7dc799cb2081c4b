import assert from "node:assert/strict";
import { test } from "node:test";
import { deadLetters, KafkaListeners } from "@naru/listener";
import { collect } from "@naru/harness/share-queue";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { DLT, send, waiting } from "./dead-letter-records.ts";

test("groupId selects a group's dead letters, and only a retry topic hides them from others", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await using listeners = new KafkaListeners(kafka);
    const retryableTopic = { attempts: 2, backoff: { delay: 100 } };
    const processed: string[] = [];
    let isFixed = false;
    for (const [groupId, options] of [
      ["mail", { retryableTopic }],
      ["audit", { retryableTopic }],
      ["ledger", { deadLetterTopic: true, retry: { attempts: 1 } }],
    ] as const) {
      listeners.listen("t", { groupId, ...options }, () => {
        if (!isFixed) throw new Error("broken");
        processed.push(groupId);
      });
    }
    await listeners.start();
    await send(kafka, [{ topic: "t", value: "v" }]);
    await sim.clock.after(10_000);
    isFixed = true;

    const letters = deadLetters(kafka, DLT);
    assert.equal((await letters.redrive({ groupId: "mail" })).count, 1);
    await sim.clock.after(1_000);
    assert.deepEqual(processed.splice(0), ["mail"]);

    assert.equal((await letters.redrive({ groupId: "ledger", to: "t" })).count, 1);
    await sim.clock.after(1_000);
    assert.deepEqual(processed.toSorted(), ["audit", "ledger", "mail"]);
    assert.deepEqual(
      (await collect(letters.letters())).map(({ origin }) => origin?.groupId),
      ["audit"],
    );
  }));

test("consecutive dead letters of different topics or groups each take their own route", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await using listeners = new KafkaListeners(kafka);
    const retryableTopic = { attempts: 2, backoff: { delay: 100 } };
    const origins = [
      ["t", "mail"],
      ["t", "audit"],
      ["u", "audit"],
    ] as const;
    const processed: string[] = [];
    for (const [topic, groupId] of origins) {
      listeners.listen(topic, { groupId, retryableTopic }, (value) => {
        processed.push(`${value} in ${topic} ${groupId}`);
      });
    }
    await listeners.start();
    await send(
      kafka,
      origins.map(([topic, groupId], index) => ({
        topic: DLT,
        partition: 0,
        value: String(index),
        headers: { "kafka_original-topic": topic, "kafka_dlt-original-consumer-group": groupId },
      })),
    );
    await sim.clock.after(10_000);

    await deadLetters(kafka, DLT).redrive();
    await sim.clock.after(1_000);

    assert.deepEqual(processed.toSorted(), ["0 in t mail", "1 in t audit", "2 in u audit"]);
  }));

test("groupId matches the dead letters of Spring and of share groups", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const springGroup = "kafka_dlt-original-consumer-group";
    const headersByValue = {
      spring: [
        ["kafka_dlt-original-topic", "t"],
        [springGroup, "g"],
      ],
      retried: [
        ["kafka_original-topic", "t"],
        [springGroup, "g"],
        [springGroup, "g-retry"],
      ],
      share: [
        ["__dlq.errors.topic", "t"],
        ["__dlq.errors.group", "g"],
      ],
      other: [
        ["__dlq.errors.topic", "t"],
        ["__dlq.errors.group", "g-2"],
      ],
      connect: [["__connect.errors.topic", "t"]],
    } as const;
    await send(
      kafka,
      Object.entries(headersByValue).map(([value, headers]) => ({ topic: DLT, value, headers })),
    );

    assert.equal(await deadLetters(kafka, DLT).discard({ groupId: "g" }), 3);
    assert.deepEqual(await waiting(kafka), ["other", "connect"]);
  }));

test(
  "one group is redriven from 24,000 interleaved dead letters, and the rest stay pending",
  slow,
  () =>
    withSimulatedBroker(1, async (_sim, kafka) => {
      const groups = Array.from({ length: 24_000 }, (_, index) => (index % 2 === 0 ? "a" : "b"));
      await send(
        kafka,
        groups.map((value) => ({
          topic: DLT,
          value,
          headers: { "kafka_original-topic": "t", "kafka_dlt-original-consumer-group": value },
        })),
      );

      assert.equal(
        (await deadLetters(kafka, DLT).redrive({ groupId: "b", to: "t" })).count,
        12_000,
      );
      assert.equal((await waiting(kafka)).join(""), "a".repeat(12_000));
    }),
);
