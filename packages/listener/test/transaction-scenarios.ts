import assert from "node:assert/strict";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import type { ListenerScenario } from "./scenarios.ts";
import type { Stage } from "./scenario-context.ts";

const RECORDS = 40;
/** Every fifth handler call fails. */
const FAILS_EVERY = 5;

/** Scenarios for exactly-once processing. */
export const transactionScenarios: readonly ListenerScenario[] = [
  {
    name: "transactional listeners copy each record once despite failures and rebalances",
    async run(stage) {
      const [topic, copies] = [await stage.topic("numbers", 2), await stage.topic("copies", 2)];
      for (const partition of [0, 1]) await stage.send(topic, numbersOf(partition), partition);
      const first = await copy(stage, { topic, copies });
      const second = await copy(stage, { topic, copies });
      await first.close();
      const third = await copy(stage, { topic, copies });
      while ((await stage.committed()) < 2 * RECORDS) await stage.after(100);
      await Promise.all([second.close(), third.close()]);
      assert.deepEqual(await read(stage, copies), [numbersOf(0), numbersOf(1)]);
    },
  },
];

function numbersOf(partition: number): string[] {
  return Array.from({ length: RECORDS }, (_, at) => `${partition} ${at}`);
}

/** Starts another copying listener, with its own client. */
async function copy(
  stage: Stage,
  { topic, copies }: { readonly topic: string; readonly copies: string },
): Promise<KafkaListeners> {
  const kafka = stage.connect();
  const template = new KafkaTemplate(kafka);
  const listeners = new KafkaListeners(kafka);
  const options = stage.membership({
    transactional: true,
    concurrency: 2,
    retry: { backoff: { delay: 10 } },
  });
  let calls = 0;
  listeners.listen(topic, options, async (message, { partition }) => {
    calls += 1;
    void template.send({ topic: copies, partition, value: message });
    await stage.after(1);
    if (calls % FAILS_EVERY === 0) throw new Error("on purpose");
  });
  await listeners.start();
  return listeners;
}

/** Committed records, by partition. */
async function read(stage: Stage, topic: string): Promise<string[][]> {
  await using consumer = stage.kafka.consumer({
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
