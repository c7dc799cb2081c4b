// Goal: record streams and transactional listeners neither lose nor repeat a record.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { KafkaListeners, KafkaTemplate, RecordStream, type OpenRecord } from "@naru/listener";
import { captureAsyncContext } from "@naru/runtime/node";
import { writtenRecords } from "./written-records.ts";
import type { ScenarioContext } from "./scenario-context.ts";
import type { ListenerScenario } from "./scenarios.ts";

const PARTITIONS = [0, 1];
const POLL_INTERVAL_MS = 100;

export const ledgerScenarios: readonly ListenerScenario[] = [
  {
    name: "record streams write each record once, in order, despite sink failures and rebalances",
    async run(context) {
      const topic = await context.topic("numbers", PARTITIONS.length);
      const written: string[] = [];
      const write = async ({ record, done }: OpenRecord, isFailing: boolean): Promise<void> => {
        await context.after(10);
        if (isFailing) throw new Error("sink failed");
        written.push(String(record.value));
        done();
      };
      const steady = streamOf(context, topic);

      const sent = await sendDuring(context, topic, async () => {
        const running = concatMap(steady, (openRecord) => write(openRecord, false));
        await context.until(() => written.length > 0);

        for (let remaining of [3, 7]) {
          await using failing = streamOf(context, topic);
          const failed = concatMap(failing, (openRecord) =>
            write(openRecord, (remaining -= 1) === 0),
          );
          await assert.rejects(failed, /sink failed/);
        }
        await Promise.all([steady.close(), running]);
      });
      await readRemaining(context, { topic, sent, written });

      assert.deepEqual(byPartition(written), byPartition(sent));
    },
  },
  {
    name: "the open records of a crashed record stream are redelivered",
    async run(context) {
      const topic = await context.topic("numbers", PARTITIONS.length);
      const written: string[] = [];
      const kafka = context.connect();
      const stream = streamOf(context, topic, kafka).on("error", () => {});

      const sent = await sendDuring(context, topic, async () => {
        stream.on("data", ({ record, done }: OpenRecord) => {
          if (record.offset % 10 === 5) return;
          written.push(String(record.value));
          done();
        });
        await context.until(() => written.length >= 30);
        await untilCommitted(context, 10);
        crash(kafka);
        stream.destroy();
      });
      assert.equal(await context.committedOffsetSum(), 10);
      await readRemaining(context, { topic, sent, written });

      assert.deepEqual(new Set(written), new Set(sent));
    },
  },
  {
    name: "a bound template copies each record once despite failures, a rebalance and a crash",
    async run(context) {
      const topic = await context.topic("numbers", PARTITIONS.length);
      const copies = await context.topic("copies", PARTITIONS.length);

      const sent = await sendDuring(context, topic, async () => {
        await startCopier(context, { topic, copies, callCount: 10, crashes: false });
        await startCopier(context, { topic, copies, callCount: 8, crashes: true });
      });
      await untilCommitted(context, sent.length);

      // A commit is acknowledged before its markers are written.
      let written: string[] = [];
      for (let attempt = 0; attempt < 20 && written.length < sent.length; attempt += 1) {
        await context.after(1_000);
        written = (await writtenRecords(context.kafka, copies)).map(({ message }) => message);
      }
      assert.deepEqual(byPartition(written), byPartition(sent));
    },
  },
];

/** Closes the connections permanently, so that the client cannot commit, abort or leave. */
function crash(kafka: Kafka): void {
  clusterBehind(kafka).close();
}

/** Sends records to every partition until `work` has finished, and returns their values. */
async function sendDuring(
  context: ScenarioContext,
  topic: string,
  work: () => Promise<void>,
): Promise<string[]> {
  const producer = context.kafka.producer();
  const sent: string[] = [];
  const finished = work().then(() => true);

  while (!(await Promise.race([finished, context.after(POLL_INTERVAL_MS)]))) {
    const values = PARTITIONS.map((partition) => `${partition} ${sent.length}`);
    await producer.send(values.map((value, partition) => ({ topic, partition, value })));
    sent.push(...values);
  }
  return sent;
}

function byPartition(values: readonly string[]): string[][] {
  return PARTITIONS.map((partition) => values.filter((each) => each.startsWith(`${partition} `)));
}

async function untilCommitted(context: ScenarioContext, count: number): Promise<void> {
  while ((await context.committedOffsetSum()) < count) await context.after(POLL_INTERVAL_MS);
}

function streamOf(
  context: ScenarioContext,
  topic: string,
  kafka = context.connect(),
): RecordStream {
  const { consumer } = context.listenerOptions();
  return new RecordStream(kafka, topic, { groupId: context.groupId, maxOpenRecords: 20, consumer });
}

/** Reads without backpressure and writes sequentially, like the RxJS operator. */
async function concatMap(
  stream: RecordStream,
  write: (openRecord: OpenRecord) => Promise<void>,
): Promise<void> {
  let queue = Promise.resolve();
  for await (const openRecord of stream) {
    queue = queue.then(() => write(openRecord));
    queue.catch((error: Error) => stream.destroy(error));
  }
  await queue;
}

async function readRemaining(
  context: ScenarioContext,
  { topic, sent, written }: { topic: string; sent: readonly string[]; written: string[] },
): Promise<void> {
  await using stream = streamOf(context, topic);
  stream.on("data", ({ record, done }: OpenRecord) => {
    written.push(String(record.value));
    done();
  });
  await untilCommitted(context, sent.length);
}

/**
 * Starts a listener whose sends run in the async context of its previous call, as in a shared
 * queue. Resolves after `callCount` calls, in an open transaction.
 */
async function startCopier(
  context: ScenarioContext,
  plan: { topic: string; copies: string; callCount: number; crashes: boolean },
): Promise<void> {
  const kafka = context.connect();
  const template = new KafkaTemplate(kafka);
  const options = context.listenerOptions({
    transactional: true,
    concurrency: 2,
    handlerTimeoutMs: 3_000,
    retry: { backoff: { delay: 10 } },
  });
  let previousContext = captureAsyncContext();
  let callCount = 0;

  const listener = new KafkaListeners(kafka).listen(plan.topic, options, async (value, record) => {
    const queue = previousContext;
    previousContext = captureAsyncContext();
    const output = { topic: plan.copies, partition: record.partition, value };
    await queue(() => template.inTransactionOf(record).send(output));

    callCount += 1;
    if (plan.crashes && callCount === plan.callCount) crash(kafka);
    if (callCount % 5 === 0) throw new Error("sink failed");
    // Fails the attempt. If it were accepted, the record would be copied twice.
    if (callCount % 7 === 0) await template.send(output);
  });
  await listener.start();
  await context.until(() => callCount >= plan.callCount);
  if (plan.crashes) await listener.stop({ timeoutMs: 0 });
}
