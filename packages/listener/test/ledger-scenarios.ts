// Goal: record streams and bound-only templates neither lose nor repeat a record.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import { KafkaListeners, KafkaTemplate, RecordStream, type OpenRecord } from "@naru/listener";
import { captureAsyncContext } from "@naru/runtime/node";
import { writtenRecords } from "./numbered-records.ts";
import type { Stage } from "./scenario-context.ts";
import type { ListenerScenario } from "./scenarios.ts";

const PARTITIONS = [0, 1];
const ROUND_MS = 100;

export const ledgerScenarios: readonly ListenerScenario[] = [
  {
    name: "record streams write each record once, in order, despite sink failures and rebalances",
    async run(stage) {
      const topic = await stage.topic("numbers", PARTITIONS.length);
      const written: string[] = [];
      const write = async ({ record, done }: OpenRecord, isFailing: boolean): Promise<void> => {
        await stage.after(10);
        if (isFailing) throw new Error("sink failed");
        written.push(String(record.value));
        done();
      };
      const steady = streamOf(stage, topic);

      const sent = await sendDuring(stage, topic, async () => {
        const running = concatMap(steady, (open) => write(open, false));
        await stage.until(() => written.length > 0);

        for (let remaining of [3, 7]) {
          await using failing = streamOf(stage, topic);
          const failed = concatMap(failing, (open) => write(open, (remaining -= 1) === 0));
          await assert.rejects(failed, /sink failed/);
        }
        await Promise.all([steady.close(), running]);
      });
      await readRemaining(stage, { topic, sent, written });

      assert.deepEqual(byPartition(written), byPartition(sent));
    },
  },
  {
    name: "the open records of a crashed record stream are redelivered",
    async run(stage) {
      const topic = await stage.topic("numbers", PARTITIONS.length);
      const written: string[] = [];
      const kafka = stage.connect();
      const stream = streamOf(stage, topic, kafka).on("error", () => {});

      const sent = await sendDuring(stage, topic, async () => {
        stream.on("data", ({ record, done }: OpenRecord) => {
          if (record.offset % 10 === 5) return;
          written.push(String(record.value));
          done();
        });
        await stage.until(() => written.length >= 30);
        await untilCommitted(stage, 10);
        crash(kafka);
        stream.destroy();
      });
      assert.equal(await stage.committed(), 10);
      await readRemaining(stage, { topic, sent, written });

      assert.deepEqual(new Set(written), new Set(sent));
    },
  },
  {
    name: "a bound-only template copies each record once despite failures, a rebalance and a crash",
    async run(stage) {
      const topic = await stage.topic("numbers", PARTITIONS.length);
      const copies = await stage.topic("copies", PARTITIONS.length);

      const sent = await sendDuring(stage, topic, async () => {
        await copy(stage, { topic, copies, callCount: 10, crashes: false });
        await copy(stage, { topic, copies, callCount: 8, crashes: true });
      });
      await untilCommitted(stage, sent.length);

      // A commit is acknowledged before its markers are written.
      let written: string[] = [];
      for (let attempt = 0; attempt < 20 && written.length < sent.length; attempt += 1) {
        await stage.after(1_000);
        written = (await writtenRecords(stage.kafka, copies)).map(({ message }) => message);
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
  stage: Stage,
  topic: string,
  work: () => Promise<void>,
): Promise<string[]> {
  const producer = stage.kafka.producer();
  const sent: string[] = [];
  const finished = work().then(() => true);

  while (!(await Promise.race([finished, stage.after(ROUND_MS)]))) {
    const values = PARTITIONS.map((partition) => `${partition} ${sent.length}`);
    await producer.send(values.map((value, partition) => ({ topic, partition, value })));
    sent.push(...values);
  }
  return sent;
}

function byPartition(values: readonly string[]): string[][] {
  return PARTITIONS.map((partition) => values.filter((each) => each.startsWith(`${partition} `)));
}

async function untilCommitted(stage: Stage, count: number): Promise<void> {
  while ((await stage.committed()) < count) await stage.after(ROUND_MS);
}

function streamOf(stage: Stage, topic: string, kafka = stage.connect()): RecordStream {
  const { consumer } = stage.membership();
  return new RecordStream(kafka, topic, { groupId: stage.groupId, maxOpenRecords: 20, consumer });
}

/** Reads without backpressure and writes sequentially, like the RxJS operator. */
async function concatMap(
  stream: RecordStream,
  write: (open: OpenRecord) => Promise<void>,
): Promise<void> {
  let queue = Promise.resolve();
  for await (const open of stream) {
    queue = queue.then(() => write(open));
    queue.catch((error: Error) => stream.destroy(error));
  }
  await queue;
}

async function readRemaining(
  stage: Stage,
  { topic, sent, written }: { topic: string; sent: readonly string[]; written: string[] },
): Promise<void> {
  await using stream = streamOf(stage, topic);
  stream.on("data", ({ record, done }: OpenRecord) => {
    written.push(String(record.value));
    done();
  });
  await untilCommitted(stage, sent.length);
}

/**
 * Starts a listener whose sends run in the async context of its previous call, as in a shared
 * queue. Resolves after `callCount` calls, in an open transaction.
 */
async function copy(
  stage: Stage,
  plan: { topic: string; copies: string; callCount: number; crashes: boolean },
): Promise<void> {
  const kafka = stage.connect();
  const template = new KafkaTemplate(kafka, { boundSendsOnly: true });
  const options = stage.membership({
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
  await stage.until(() => callCount >= plan.callCount);
  if (plan.crashes) await listener.stop({ timeoutMs: 0 });
}
