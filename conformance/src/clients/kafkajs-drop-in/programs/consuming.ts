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
async function commitsOf(
  fixture: ProgramFixture,
  config: ConsumerRunConfig,
): Promise<Observations> {
  await fixture.send("abcde");
  const consumer = await fixture.consumer();
  const commits = collectPayloads(consumer, "COMMIT_OFFSETS");
  const batchEnds = collectPayloads(consumer, "END_BATCH_PROCESS");
  await consumer.run(config);
  await fixture.until(() => batchEnds.length);
  await consumer.disconnect();
  return { commits: commits.map(({ topics }) => topics), committed: await fixture.committed() };
}

const noopHandler = async (): Promise<void> => {};

export const consuming: Programs = {
  "a commit after each batch": (fixture) => commitsOf(fixture, { eachMessage: noopHandler }),
  autoCommitThreshold: (fixture) =>
    commitsOf(fixture, { autoCommitThreshold: 2, eachMessage: noopHandler }),
  autoCommitInterval: (fixture) =>
    commitsOf(fixture, { autoCommitInterval: 1, eachMessage: () => timers.setTimeout(5) }),
  "without autoCommit": (fixture) =>
    commitsOf(fixture, { autoCommit: false, autoCommitThreshold: 1, eachMessage: noopHandler }),
  commitOffsetsIfNecessary: (fixture) =>
    commitsOf(fixture, {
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

  async "a batch that is resolved in parts, up to its transaction marker"(fixture) {
    const producer = fixture.kafka.producer({ transactionalId: fixture.name });
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({
      topic: fixture.name,
      messages: ["a", "b", "c"].map((value) => ({ value, partition: 0 })),
    });
    await transaction.commit();
    const consumer = await fixture.consumer();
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
    await fixture.until(() => calls.length === 3);
    await consumer.stop();
    return { starts, calls, committed: await fixture.committed() };
  },

  async "commits by hand"(fixture) {
    const consumer = await fixture.consumer();
    const commit = (offset: string) =>
      resultOrError(() =>
        consumer.commitOffsets([{ topic: fixture.name, partition: 0, offset, metadata: "note" }]),
      );
    const early = await commit("1");
    await fixture.send("abc");
    await consumer.run({ autoCommit: false, eachMessage: noopHandler });
    return {
      early,
      outcomes: [await commit("-1"), await commit("x"), await commit("2")],
      offsets: await fixture.admin.fetchOffsets({ groupId: fixture.name }),
    };
  },

  async "fromBeginning of each subscription, by name and by RegExp"(fixture) {
    const other = `${fixture.name}-other`;
    const send = (value: string) => fixture.producer.send({ topic: other, messages: [{ value }] });
    await Promise.all([send("old"), fixture.send("a")]);
    const consumer = await fixture.consumer();
    await consumer.subscribe({ topics: [new RegExp(`^${fixture.name}-OTH`, "i")] });
    const read: string[] = [];
    await consumer.run({
      eachMessage: async ({ message }) => void read.push(String(message.value)),
    });
    await fixture.until(() => read.length);
    await send("new");
    await fixture.until(() => read.includes("new"));
    return { read, late: await resultOrError(() => consumer.subscribe({ topic: other })) };
  },

  async "a subscription that was refused, beside one that was not"(fixture) {
    await fixture.send("a");
    const consumer = await fixture.consumer();
    const refusal = await resultOrError(() => consumer.subscribe({ topic: "no name" }));
    const crashes = collectPayloads(consumer, "CRASH");
    let count = 0;
    await consumer.run({ eachMessage: async () => void (count += 1) });
    await fixture.until(() => count + crashes.length);
    return { refusal, count };
  },

  async "numbers with fractions, and as text"(fixture) {
    const { producer, admin, name: topic } = fixture;
    await producer.send({ topic, timeout: 100_000 / 3, messages: [{ value: "a" }] });
    const messages = await fixture.read(1, {
      sessionTimeout: 100_000 / 3,
      maxBytes: 1.1 * 2 ** 20,
    });
    await admin.deleteTopics({ topics: [topic], timeout: "30000" as never });
    return { count: messages.length };
  },

  async "a commit by hand beside autoCommit, just before disconnect"(fixture) {
    await fixture.send("abc");
    const consumer = await fixture.consumer();
    const commits = collectPayloads(consumer, "COMMIT_OFFSETS");
    await consumer.run({ eachMessage: noopHandler });
    await fixture.until(() => commits.length);
    await consumer.commitOffsets([{ topic: fixture.name, partition: 0, offset: "1" }]);
    await consumer.disconnect();
    return { committed: await fixture.committed() };
  },

  async "pause and resume"(fixture) {
    await fixture.send("abc");
    const consumer = await fixture.consumer();
    let read = "";
    let resume = (): void => {};
    await consumer.run({
      async eachMessage(payload) {
        read += String(payload.message.value);
        if (read === "a") resume = payload.pause();
      },
    });
    await fixture.until(() => read);
    await fixture.send("x", 1);
    await fixture.until(() => read.includes("x"));
    const paused = [consumer.paused()];
    consumer.pause([{ topic: fixture.name }]);
    paused.push(consumer.paused());
    const fetches = collectPayloads(consumer, "FETCH");
    await fixture.until(() => fetches.length > 2);
    resume();
    await fixture.until(() => read.includes("c"));
    return { read, paused: [...paused, consumer.paused()] };
  },

  async seek(fixture) {
    await fixture.send("abcde");
    const consumer = await fixture.consumer();
    const seek = (offset: string) => consumer.seek({ topic: fixture.name, partition: 0, offset });
    const offsets = ["1", "99", "-2"];
    const calls: unknown[] = [];
    void consumer.run({
      async eachBatch(payload) {
        if (calls.length < offsets.length) seek(offsets[calls.length]!);
        calls.push([letters(payload.batch.messages), payload.isStale()]);
      },
    });
    seek("3");
    await fixture.until(() => calls.length > offsets.length);
    await consumer.stop();
    return { calls, committed: await fixture.committed() };
  },

  async partitionsConsumedConcurrently(fixture) {
    await Promise.all([fixture.send("ab"), fixture.send("cd", 1)]);
    const most = [];
    for (const count of [1, 2]) {
      const consumer = await fixture.consumer({ groupId: `${fixture.name}-${count}` });
      const activeCounts: number[] = [];
      let activeCount = 0;
      await consumer.run({
        partitionsConsumedConcurrently: count,
        async eachMessage() {
          activeCounts.push((activeCount += 1));
          await Promise.all([
            timers.setTimeout(10),
            fixture.until(() => activeCounts.includes(count)),
          ]);
          activeCount -= 1;
        },
      });
      await fixture.until(() => activeCounts.length === 4);
      most.push(Math.max(...activeCounts));
    }
    return { most };
  },

  async "stop and run, disconnect and connect, and all events"(fixture) {
    const consumer = await fixture.consumer();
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
      await fixture.send(letter);
      await consumer.run({
        eachMessage: async ({ message }) => void events.push(String(message.value)),
      });
      await fixture.until(() => events.includes(letter) && shapes["consumer.heartbeat"]);
      await consumer[end]();
      await consumer.connect();
    }
    return { story: events, shapes };
  },
};
