import assert from "node:assert/strict";
import * as timers from "node:timers/promises";
import * as ours from "@naru/kafkajs";
import real from "kafkajs";
import { until } from "@naru/harness/waiting";
import { socketFactory } from "./program-context.ts";

const MEMBERS = 6;
const PARTITIONS = 12;
const LIMIT_MS = 90_000;
const topic = "rolling";
const groupId = "rolling";

interface Member {
  readonly consumer: ours.Consumer;
  handledCount: number;
}

/**
 * Replaces six KafkaJS members with drop-in members one at a time under load, then reverses the
 * migration. Resolves to the number of records and of handler calls.
 */
export async function rollingMigration(
  bootstrap: string,
): Promise<{ records: number; calls: number }> {
  const group = new Group(bootstrap);
  const kafka = new ours.Kafka(group.config);
  const [admin, producer] = [kafka.admin(), kafka.producer({ idempotent: true })];
  await admin.createTopics({ timeout: LIMIT_MS, topics: [{ topic, numPartitions: PARTITIONS }] });
  // KafkaJS crashes if the group coordinator is still loading.
  await until("the coordinator", LIMIT_MS, () => admin.fetchOffsets({ groupId }));
  await producer.connect();
  const stopLoad = new AbortController();
  const load = writeUntil(producer, stopLoad.signal);
  const members = await Promise.all(
    Array.from({ length: MEMBERS }, () => group.join(real as never)),
  );
  try {
    for (const kafkajs of [ours, real as never]) {
      for (let slot = 0; slot < MEMBERS; slot += 1) {
        [, members[slot]] = await Promise.all([
          members[slot]!.consumer.disconnect(),
          group.join(kafkajs),
        ]);
        for (const member of members) member.handledCount = 0;
        await until(
          "every member goes on",
          LIMIT_MS,
          () => members.every(({ handledCount }) => handledCount > 0) || undefined,
        );
      }
    }
    stopLoad.abort();
    const rounds = await load;
    await until("all is committed", LIMIT_MS, async () => {
      const [list] = await admin.fetchOffsets({ groupId, topics: [topic] });
      return list!.partitions.every(({ offset }) => Number(offset) === rounds) || undefined;
    });
    assert.deepEqual(group.problems, []);
    assert.deepEqual(new Set(group.next), new Set([rounds]));
    return { records: rounds * PARTITIONS, calls: group.callCount };
  } finally {
    stopLoad.abort();
    await Promise.all(
      [admin, producer, ...members.map(({ consumer }) => consumer)].map((client) =>
        client.disconnect(),
      ),
    );
  }
}

/**
 * Writes one record per partition in each round until aborted. Resolves to the number of rounds.
 */
async function writeUntil(producer: ours.Producer, signal: AbortSignal): Promise<number> {
  const messages = Array.from({ length: PARTITIONS }, (_, partition) => ({
    partition,
    value: "x",
  }));
  let rounds = 0;
  for (; !signal.aborted; rounds += 1)
    await Promise.all([producer.send({ topic, messages }), timers.setTimeout(10)]);
  return rounds;
}

class Group {
  readonly config: ours.KafkaConfig;
  /** The first unprocessed offset of each partition. */
  readonly next = Array.from({ length: PARTITIONS }, () => 0);
  readonly problems: string[] = [];
  callCount = 0;

  constructor(bootstrap: string) {
    this.config = {
      brokers: [bootstrap],
      connectionTimeout: 30_000,
      logLevel: ours.logLevel.NOTHING,
    };
  }

  async join({ Kafka }: typeof ours): Promise<Member> {
    const consumer = new Kafka({
      ...this.config,
      ...(Kafka !== ours.Kafka && { socketFactory }),
    }).consumer({
      groupId,
      heartbeatInterval: 100,
      maxWaitTimeInMs: 100,
    });
    const member = { consumer, handledCount: 0 };
    consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
      for (const { partition, offset } of payload.topics[0]!.partitions)
        this.#check("a commit", partition, offset);
    });
    if (Kafka === ours.Kafka)
      consumer.on(consumer.events.CRASH, ({ payload }) =>
        this.problems.push(`a crash: ${payload.error.message}`),
      );
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({
      eachMessage: async ({ partition, message: { offset } }) => {
        this.#check("a handler", partition, offset);
        await timers.setImmediate();
        this.next[partition] = Math.max(this.next[partition]!, Number(offset) + 1);
        this.callCount += 1;
        member.handledCount += 1;
      },
    });
    return member;
  }

  #check(memberLabel: string, partition: number, offset: string): void {
    const next = this.next[partition]!;
    if (Number(offset) > next)
      this.problems.push(
        `partition ${partition}: ${memberLabel} is at ${offset}, and ${next} was not handled.`,
      );
  }
}
