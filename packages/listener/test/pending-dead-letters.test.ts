import assert from "node:assert/strict";
import { test } from "node:test";
import { deadLetters, type DeadLetter } from "@naru/listener";
import { collect } from "@naru/harness/share-queue";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { dead, DLT, send, sendDead, waiting } from "./dead-letter-records.ts";

test("a summary orders errors by frequency, then by name", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const letters = ["C", "A", "B", "B"].map((error) => dead("k", "v", error));
    await send(kafka, [{ topic: DLT, value: "without headers" }, ...letters]);

    const { errors } = await deadLetters(kafka, DLT).summary();
    assert.deepEqual(
      errors.map(({ name, count }) => `${name} ${count}`),
      ["B 2", "A 1", "C 1", "unknown 1"],
    );
  }));

test("a summary counts the pending dead letters beyond those that it reads", slow, () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await sendDead(kafka, 11_000);
    const letters = deadLetters(kafka, DLT);
    await letters.discard({ where: ({ record }) => record.offset < 5 || record.offset >= 10_900 });

    assert.partialDeepStrictEqual(await letters.summary(), { count: 10_895, isExact: false });
  }),
);

test("a limit ends the iteration, and a declined or circular redrive changes nothing", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await sendDead(kafka, 3);
    const letters = deadLetters(kafka, DLT);

    assert.equal((await collect(letters.letters({ limit: 2 }))).length, 2);
    assert.equal((await letters.redrive({ to: "t", confirm: () => false })).count, 0);
    await assert.rejects(letters.redrive({ to: DLT }), /is the dead-letter topic itself/);
    assert.deepEqual(await waiting(kafka), ["0", "1", "2"]);
  }));

test("a redrive to a topic that rejects writes names the first record and keeps all pending", () => {
  let isDenied = false;
  const imitation: Imitation = (request) =>
    isDenied && request.api === "Produce"
      ? request.fail("TOPIC_AUTHORIZATION_FAILED")
      : request.handle();

  return withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      await sendDead(kafka, 3);
      isDenied = true;

      await assert.rejects(deadLetters(kafka, DLT).redrive({ to: "t" }), {
        code: "INTERRUPTED",
        message: /0 of 3 were redriven.* offset 0 was not sent: .*TOPIC_AUTHORIZATION_FAILED/,
      });
      assert.deepEqual(await waiting(kafka), ["0", "1", "2"]);
    },
    { imitation },
  );
});

test("a discard fails if another process has made its selection too scattered", slow, () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await sendDead(kafka, 30_000);
    const letters = deadLetters(kafka, DLT);
    const everyThird = ({ record }: DeadLetter) =>
      record.offset % 3 === 1 && record.offset < 15_000;
    const last = ({ record }: DeadLetter) => record.offset === 29_999;
    const confirm = async () => (await letters.discard({ where: everyThird })) > 0;

    await assert.rejects(letters.discard({ where: last, confirm }), { code: "TOO_SCATTERED" });
    assert.equal((await letters.summary()).count, 25_000);
  }),
);

test("reading dead letters resumes after the first fetch has failed for a long time", () => {
  let isFailing = true;
  const imitation: Imitation = (request) =>
    isFailing && request.api === "Fetch" ? request.fail("KAFKA_STORAGE_ERROR") : request.handle();

  return withSimulatedBroker(
    1,
    async (sim, kafka) => {
      await sendDead(kafka, 2);
      void sim.clock.after(15_000).then(() => (isFailing = false));
      assert.deepEqual(await waiting(kafka), ["0", "1"]);

      isFailing = true;
      void sim.clock.after(1_000).then(() => kafka.admin().deleteTopic(DLT));
      await assert.rejects(waiting(kafka), { code: "UNKNOWN_TOPIC_OR_PARTITION" });
    },
    { imitation },
  );
});
