import { Readable } from "node:stream";
import { Worker } from "node:worker_threads";
import { serdes, topic } from "@naru/client";
import { KafkaListeners, KafkaTemplate, RecordStream } from "@naru/listener";
import { kafkaJsOf, naruOf, repeat, runKafkaJs, type Job, type JobContext } from "./job.ts";
import { orderOf, orderSchema, SINK, sizes, type Order } from "./orders.ts";

const THREAD_COUNT = 2;
const LAG_INTERVAL_MS = 20;
const ECHO_THREAD = `
  const { parentPort } = require("node:worker_threads");
  parentPort.on("message", () => parentPort.postMessage(0));`;

const typedSerdes = { key: serdes.string, value: serdes.json(orderSchema) };

function parseOrder(value: Buffer | null): Order {
  return orderSchema.parse(JSON.parse(String(value)));
}

function sendConcurrency({ size }: JobContext): number {
  return size === "small" ? 500 : 1;
}

export const listenerJobs = {
  typed(context) {
    const { size, groupId, tick } = context;
    const listeners = new KafkaListeners(naruOf(context));
    return listeners.listen(topic(size, typedSerdes), { groupId }, async () => tick()).start();
  },

  typedPeer: (context) =>
    runKafkaJs(context, {
      async eachMessage({ message }) {
        parseOrder(message.value);
        context.tick();
      },
    }),

  typedBatch(context) {
    const { size, groupId, tick } = context;
    const listeners = new KafkaListeners(naruOf(context));
    listeners.listen(topic(size, typedSerdes), { groupId, batch: true }, async ({ length }) =>
      tick(length),
    );
    return listeners.start();
  },

  typedBatchPeer: (context) =>
    runKafkaJs(context, {
      eachBatch: async ({ batch }) =>
        context.tick(batch.messages.map(({ value }) => parseOrder(value)).length),
    }),

  /** The handler cannot reach the meter from its thread, so the lag shows its progress. */
  async threads(context) {
    const { size, groupId, tick } = context;
    const options = { groupId, ordering: "key", concurrency: THREAD_COUNT } as const;
    const handler = new URL("./empty-handler.ts", import.meta.url);
    const listener = new KafkaListeners(naruOf(context)).listen(size, options, handler);
    await listener.start();

    let counted = 0;
    setInterval(() => {
      const lag = listener.lag().reduce((sum, each) => sum + (each.lag ?? Infinity), 0);
      const count = Math.max(0, sizes[size].count - lag - counted);
      counted += count;
      tick(count);
    }, LAG_INTERVAL_MS);
  },

  async threadsPeer({ size, tick }) {
    const message = { key: "c1", value: JSON.stringify(orderOf(0, size)), topic: size, offset: 1 };
    for (let index = 0; index < THREAD_COUNT; index += 1) {
      const worker = new Worker(ECHO_THREAD, { eval: true });
      worker.on("message", () => {
        tick();
        worker.postMessage(message, []);
      });
      worker.postMessage(message, []);
    }
  },

  async recordStream(context) {
    const { size, groupId, tick } = context;
    for await (const { record, done } of new RecordStream(naruOf(context), size, { groupId })) {
      tick(Math.sign(String(record.value).length));
      done();
    }
  },

  async recordStreamPeer(context) {
    const { size, groupId, tick } = context;
    const consumer = naruOf(context).consumer({ groupId, topics: [size], enableAutoCommit: true });
    for await (const record of Readable.from(consumer))
      tick(Math.sign(String(record.value).length));
  },

  typedSend(context) {
    const [template, sink] = [new KafkaTemplate(naruOf(context)), topic(SINK, typedSerdes)];
    return repeat(context, sendConcurrency(context), (id) =>
      template.send(sink, `c${id}`, orderOf(id, context.size)),
    );
  },

  /** KafkaJS does not batch separate calls, so each call has an array. */
  async typedSendPeer(context) {
    const producer = (await kafkaJsOf(context)).producer();
    await producer.connect();
    for (;;) {
      const messages = Array.from({ length: sendConcurrency(context) }, (_, id) => {
        return {
          key: `c${id}`,
          value: JSON.stringify(orderSchema.parse(orderOf(id, context.size))),
        };
      });
      await producer.send({ topic: SINK, messages });
      context.tick(messages.length);
    }
  },

  transaction(context) {
    const { size, groupId, tick } = context;
    const kafka = naruOf(context);
    const [listeners, template] = [new KafkaListeners(kafka), new KafkaTemplate(kafka)];
    listeners.listen(size, { groupId, transactional: true }, async (value, record) => {
      await template.inTransactionOf(record).send(SINK, value);
      tick();
    });
    return listeners.start();
  },

  /** KafkaJS sends no member ID with the offsets, so they go to a group without members. */
  async transactionPeer(context) {
    const { groupId, tick } = context;
    const options = { transactionalId: groupId, maxInFlightRequests: 1, idempotent: true };
    const producer = (await kafkaJsOf(context)).producer(options);
    await producer.connect();
    await runKafkaJs(context, {
      autoCommit: false,
      async eachMessage({ topic: name, partition, message: { value, offset } }) {
        const transaction = await producer.transaction();
        await transaction.send({ topic: SINK, messages: [{ value }] });
        const topics = [{ topic: name, partitions: [{ partition, offset }] }];
        await transaction.sendOffsets({ consumerGroupId: `${groupId}-offsets`, topics });
        await transaction.commit();
        tick();
      },
    });
  },

  delayed(context) {
    const { size, groupId, tick } = context;
    const options = { groupId, delayMs: 1, rateLimit: { calls: 10_000_000, perMs: 1_000 } };
    return new KafkaListeners(naruOf(context)).listen(size, options, async () => tick()).start();
  },

  plain(context) {
    const { size, groupId, tick } = context;
    return new KafkaListeners(naruOf(context))
      .listen(size, { groupId }, async () => tick())
      .start();
  },
} satisfies Record<string, Job>;
