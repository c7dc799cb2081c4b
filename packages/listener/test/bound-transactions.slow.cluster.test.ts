// Method: a function that is bound to the test's async context stands in for a shared queue.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { test } from "node:test";
import { serdes, topic, type Kafka } from "@naru/client";
import { KafkaListeners, KafkaTemplate, type TransactionTemplate } from "@naru/listener";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const consumer = { autoOffsetReset: "earliest", isolationLevel: "read_committed" } as const;

async function committed(kafka: Kafka): Promise<string[]> {
  await kafka.runtime.clock.after(10_000);

  await using reader = kafka.consumer({ topics: ["out"], ...consumer });
  const values: string[] = [];
  for await (const { value } of reader.records({ until: "end" })) values.push(String(value));
  return values;
}

for (const kind of ["record", "typed record", "batch"]) {
  test(`a template that is bound to a ${kind} ignores the async context`, () =>
    withSimulatedBroker(1, async (_sim, kafka) => {
      const template = new KafkaTemplate(kafka, { defaultTopic: "out" });
      const listeners = new KafkaListeners(kafka);
      const queue = AsyncLocalStorage.snapshot();
      const options = { groupId: "g", transactional: true, batch: kind === "batch", consumer };
      const source = kind === "record" ? "t" : topic("t", { value: serdes.json() });
      let attempt = 0;
      listeners.listen(source, options, async (_: unknown, input: { signal: AbortSignal }) => {
        attempt += 1;
        await queue(() => template.inTransactionOf(input).sendDefault(`attempt ${attempt}`));
        if (attempt === 1) throw new Error("deadlock");
      });

      await kafka.producer().send({ topic: "t", value: "1" });
      await listeners.start();

      assert.deepEqual(await committed(kafka), ["attempt 2"]);
      assert.throws(() => template.inTransactionOf(new AbortController()), /no transaction/);
      await kafka.close();
    }));
}

test("a bound send does not join the transaction of its async context", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    const template = new KafkaTemplate(kafka);
    const outside = AsyncLocalStorage.snapshot();

    const ended = await template.inTransaction(async (first) => {
      const abort = async (second: TransactionTemplate): Promise<void> => {
        await first.send("out", "kept");
        await outside(() => second.send("out", "aborted"));
        throw new Error("rollback");
      };
      await assert.rejects(
        outside(() => template.inTransaction(abort)),
        /rollback/,
      );
      return first;
    });

    await assert.rejects(ended.send("out", "late"), /had already returned/);
    assert.deepEqual(await committed(kafka), ["kept"]);
  }));
