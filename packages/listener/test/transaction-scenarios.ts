import assert from "node:assert/strict";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import type { ListenerScenario } from "./scenarios.ts";
import type { ScenarioContext } from "./scenario-context.ts";

const RECORDS = 40;
/** Every fifth handler call fails. */
const FAILS_EVERY = 5;

/** Scenarios for exactly-once processing. */
export const transactionScenarios: readonly ListenerScenario[] = [
  {
    name: "transactional listeners copy each record once despite failures and rebalances",
    async run(context) {
      const [topic, copies] = [await context.topic("numbers", 2), await context.topic("copies", 2)];
      for (const partition of [0, 1]) await context.send(topic, numbersOf(partition), partition);
      const first = await startCopier(context, { topic, copies });
      const second = await startCopier(context, { topic, copies });
      await first.close();
      const third = await startCopier(context, { topic, copies });
      while ((await context.committedOffsetSum()) < 2 * RECORDS) await context.after(100);
      await Promise.all([second.close(), third.close()]);
      assert.deepEqual(await readCommitted(context, copies), [numbersOf(0), numbersOf(1)]);
    },
  },
];

function numbersOf(partition: number): string[] {
  return Array.from({ length: RECORDS }, (_, at) => `${partition} ${at}`);
}

/** Starts another copying listener, with its own client. */
async function startCopier(
  context: ScenarioContext,
  { topic, copies }: { readonly topic: string; readonly copies: string },
): Promise<KafkaListeners> {
  const kafka = context.connect();
  const template = new KafkaTemplate(kafka);
  const listeners = new KafkaListeners(kafka);
  const options = context.listenerOptions({
    transactional: true,
    concurrency: 2,
    retry: { backoff: { delay: 10 } },
  });
  let calls = 0;
  listeners.listen(topic, options, async (message, record) => {
    calls += 1;
    void template
      .inTransactionOf(record)
      .send({ topic: copies, partition: record.partition, value: message });
    await context.after(1);
    if (calls % FAILS_EVERY === 0) throw new Error("on purpose");
  });
  await listeners.start();
  return listeners;
}

/** Committed records, by partition. */
async function readCommitted(context: ScenarioContext, topic: string): Promise<string[][]> {
  await using consumer = context.kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const found: string[][] = [[], []];
  for await (const { partition, value } of consumer.records({ until: "end" })) {
    found[partition]!.push(String(value));
  }
  return found;
}
