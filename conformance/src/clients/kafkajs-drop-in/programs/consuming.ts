import * as timers from "node:timers/promises";
import type { ConsumerRunConfig } from "@naru/kafkajs";
import {
  letters,
  fieldTypes,
  type Observations,
  type Programs,
  type ProgramFixture,
} from "../program-context.ts";
import {
  resultOrError,
  collectPayloads,
} from "../../../../../packages/kafkajs/test/observations.ts";

/** Consumes one batch of five records, and returns the offset commits. */
async function commitsOf(stage: ProgramFixture, config: ConsumerRunConfig): Promise<Observations> {
  await stage.send("abcde");
  const consumer = await stage.consumer();
  const commits = collectPayloads(consumer, "COMMIT_OFFSETS");
  const batchEnds = collectPayloads(consumer, "END_BATCH_PROCESS");
  await consumer.run(config);
  await stage.until(() => batchEnds.length);
  await consumer.disconnect();
  return { commits: commits.map(({ topics }) => topics), committed: await stage.committed() };
}

const noopHandler = async (): Promise<void> => {};

export const consuming: Programs = {
  "a commit after each batch": (stage) => commitsOf(stage, { eachMessage: noopHandler }),
  autoCommitThreshold: (stage) =>
    commitsOf(stage, { autoCommitThreshold: 2, eachMessage: noopHandler }),
  autoCommitInterval: (stage) =>
    commitsOf(stage, { autoCommitInterval: 1, eachMessage: () => timers.setTimeout(5) }),
  "without autoCommit": (stage) =>
    commitsOf(stage, { autoCommit: false, autoCommitThreshold: 1, eachMessage: noopHandler }),
  commitOffsetsIfNecessary: (stage) =>
    commitsOf(stage, {
      autoCommit: false,
      autoCommitThreshold: 3,
      async eachBatch(payload) {
        for (const { offset } of payload.batch.messages) {
          payload.resolveOffset(offset);
          await payload.commitOffsetsIfNecessary();
        }
        await payload.commitOffsetsIfNecessary(payload.uncommittedOffsets());
      },
    }),

  async "a batch that is resolved in parts, up to its transaction marker"(stage) {
    const producer = stage.kafka.producer({ transactionalId: stage.name });
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({
      topic: stage.name,
      messages: ["a", "b", "c"].map((value) => ({ value, partition: 0 })),
    });
    await transaction.commit();
    const consumer = await stage.consumer();
    const starts = collectPayloads(consumer, "START_BATCH_PROCESS");
    const calls: unknown[] = [];
    await consumer.run({
      eachBatchAutoResolve: false,
      async eachBatch(payload) {
        const { batch } = payload;
        payload.resolveOffset(batch.messages[0]!.offset);
        calls.push([
          fieldTypes(payload),
          letters(batch.messages),
          batch.isEmpty(),
          payload.isStale(),
          payload.isRunning(),
          payload.uncommittedOffsets(),
        ]);
      },
    });
    await stage.until(() => calls.length === 3);
    await consumer.stop();
    return { starts, calls, committed: await stage.committed() };
  },

  async "commits by hand"(stage) {
    const consumer = await stage.consumer();
    const commit = (offset: string) =>
      resultOrError(() =>
        consumer.commitOffsets([{ topic: stage.name, partition: 0, offset, metadata: "note" }]),
      );
    const early = await commit("1");
    await stage.send("abc");
    await consumer.run({ autoCommit: false, eachMessage: noopHandler });
    return {
      early,
      outcomes: [await commit("-1"), await commit("x"), await commit("2")],
      offsets: await stage.admin.fetchOffsets({ groupId: stage.name }),
    };
  },

  async "fromBeginning of each subscription, by name and by RegExp"(stage) {
    const other = `${stage.name}-other`;
    const send = (value: string) => stage.producer.send({ topic: other, messages: [{ value }] });
    await Promise.all([send("old"), stage.send("a")]);
    const consumer = await stage.consumer();
    await consumer.subscribe({ topics: [new RegExp(`^${stage.name}-OTH`, "i")] });
    const read: string[] = [];
    await consumer.run({
      eachMessage: async ({ message }) => void read.push(String(message.value)),
    });
    await stage.until(() => read.length);
    await send("new");
    await stage.until(() => read.includes("new"));
    return { read, late: await resultOrError(() => consumer.subscribe({ topic: other })) };
  },

  async "a subscription that was refused, beside one that was not"(stage) {
    await stage.send("a");
    const consumer = await stage.consumer();
    const refusal = await resultOrError(() => consumer.subscribe({ topic: "no name" }));
    const crashes = collectPayloads(consumer, "CRASH");
    let count = 0;
    await consumer.run({ eachMessage: async () => void (count += 1) });
    await stage.until(() => count + crashes.length);
    return { refusal, count };
  },

  async "numbers with fractions, and as text"(stage) {
    const { producer, admin, name: topic } = stage;
    await producer.send({ topic, timeout: 100_000 / 3, messages: [{ value: "a" }] });
    const messages = await stage.read(1, { sessionTimeout: 100_000 / 3, maxBytes: 1.1 * 2 ** 20 });
    await admin.deleteTopics({ topics: [topic], timeout: "30000" as never });
    return { count: messages.length };
  },

  async "a commit by hand beside autoCommit, just before disconnect"(stage) {
    await stage.send("abc");
    const consumer = await stage.consumer();
    const commits = collectPayloads(consumer, "COMMIT_OFFSETS");
    await consumer.run({ eachMessage: noopHandler });
    await stage.until(() => commits.length);
    await consumer.commitOffsets([{ topic: stage.name, partition: 0, offset: "1" }]);
    await consumer.disconnect();
    return { committed: await stage.committed() };
  },

  async "pause and resume"(stage) {
    await stage.send("abc");
    const consumer = await stage.consumer();
    let read = "";
    let resume = (): void => {};
    await consumer.run({
      async eachMessage(payload) {
        read += String(payload.message.value);
        if (read === "a") resume = payload.pause();
      },
    });
    await stage.until(() => read);
    await stage.send("x", 1);
    await stage.until(() => read.includes("x"));
    const paused = [consumer.paused()];
    consumer.pause([{ topic: stage.name }]);
    paused.push(consumer.paused());
    const fetches = collectPayloads(consumer, "FETCH");
    await stage.until(() => fetches.length > 2);
    resume();
    await stage.until(() => read.includes("c"));
    return { read, paused: [...paused, consumer.paused()] };
  },

  async seek(stage) {
    await stage.send("abcde");
    const consumer = await stage.consumer();
    const seek = (offset: string) => consumer.seek({ topic: stage.name, partition: 0, offset });
    const offsets = ["1", "99", "-2"];
    const calls: unknown[] = [];
    void consumer.run({
      async eachBatch(payload) {
        if (calls.length < offsets.length) seek(offsets[calls.length]!);
        calls.push([letters(payload.batch.messages), payload.isStale()]);
      },
    });
    seek("3");
    await stage.until(() => calls.length > offsets.length);
    await consumer.stop();
    return { calls, committed: await stage.committed() };
  },

  async partitionsConsumedConcurrently(stage) {
    await Promise.all([stage.send("ab"), stage.send("cd", 1)]);
    const most = [];
    for (const count of [1, 2]) {
      const consumer = await stage.consumer({ groupId: `${stage.name}-${count}` });
      const activeCounts: number[] = [];
      let activeCount = 0;
      await consumer.run({
        partitionsConsumedConcurrently: count,
        async eachMessage() {
          activeCounts.push((activeCount += 1));
          await Promise.all([
            timers.setTimeout(10),
            stage.until(() => activeCounts.includes(count)),
          ]);
          activeCount -= 1;
        },
      });
      await stage.until(() => activeCounts.length === 4);
      most.push(Math.max(...activeCounts));
    }
    return { most };
  },

  async "stop and run, disconnect and connect, and all events"(stage) {
    const consumer = await stage.consumer();
    const events: string[] = [];
    const shapes: Observations = {};
    for (const name of Object.values(consumer.events)) {
      consumer.on(name, ({ type, payload }) => {
        if (/connect|stop|join|batch|commit/.test(type)) events.push(type);
        shapes[type] = payload && fieldTypes(payload);
      });
    }
    for (const [letter, end] of [
      ["a", "stop"],
      ["b", "disconnect"],
      ["c", "disconnect"],
    ] as const) {
      await stage.send(letter);
      await consumer.run({
        eachMessage: async ({ message }) => void events.push(String(message.value)),
      });
      await stage.until(() => events.includes(letter) && shapes["consumer.heartbeat"]);
      await consumer[end]();
      await consumer.connect();
    }
    return { story: events, shapes };
  },
};
