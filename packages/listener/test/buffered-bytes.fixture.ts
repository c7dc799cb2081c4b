import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka, ProducerOptions } from "@naru/client";
import { liveBytes } from "@naru/harness/live-memory";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { bySize } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";

export const MIB = 2 ** 20;
export const PARTITIONS = 40;
export const RECORDS = 80;
export const LIMIT_BYTES = 4 * MIB;
/** One batch over the limit, compiled code, and the broker's read buffers. */
export const SLACK_BYTES = 7 * MIB;

export function assertWithinLimit(beforeBytes: number): void {
  const heldBytes = liveBytes() - beforeBytes;
  assert.ok(heldBytes < LIMIT_BYTES + SLACK_BYTES, `${heldBytes / MIB} MiB`);
}

/** The simulated disk counts as live memory, and offset commits would grow a journal by 4 MiB. */
export function withBroker(program: Parameters<typeof withSimulatedBroker>[1]): Promise<void> {
  return withSimulatedBroker(PARTITIONS, program, { config: { "naru.journal.bytes": 0 } });
}

/** Writes 32 MB. */
export async function fill(
  kafka: Kafka,
  options: ProducerOptions,
  part: "value" | "header" = "value",
): Promise<void> {
  await using producer = kafka.producer(options);
  const bytes = Buffer.alloc(10_000, "x");
  for (let partition = 0; partition < PARTITIONS; partition++) {
    const content = part === "value" ? { value: bytes } : { value: "", headers: { bytes } };
    const record = (key: number) => ({ topic: "t", partition, key: String(key), ...content });
    await producer.send(Array.from({ length: RECORDS }, (_, index) => record(index)));
  }
}

const backlogs: Record<string, (kafka: Kafka) => Promise<void>> = {
  "small batches": (kafka) => fill(kafka, { batchSize: 32_768 }),
  "large batches": (kafka) => fill(kafka, { batchSize: 1e6 }),
  "compressed batches": (kafka) => fill(kafka, { batchSize: 1e6, compressionType: "gzip" }),
  "large headers": (kafka) => fill(kafka, { batchSize: 32_768 }, "header"),
};

const handlers = ["slow", "failing", "slow batch", "failing batch"];

const pairs = Object.keys(backlogs).flatMap((backlog) =>
  handlers.map((handler) => ({ backlog, handler })),
);

/** A medium run has each backlog and each handler once, and a large run has every pair. */
export const combinations = bySize({
  small: pairs.slice(0, 1),
  medium: pairs.filter((_, index) => index % (handlers.length + 1) === 0),
  large: pairs,
});

export function testBufferedBytes({ backlog, handler }: (typeof combinations)[number]): void {
  test(`maxBufferedBytes is respected with ${backlog} and a ${handler} handler, and no partition starves`, () =>
    withBroker(async (sim, kafka) => {
      await backlogs[backlog]!(kafka);
      const before = liveBytes();
      const keys = Array.from({ length: PARTITIONS }, (): number[] => []);
      const reached = new Set<number>();
      let isHealthy = false;
      await using listeners = new KafkaListeners(kafka);
      const consumer = { autoOffsetReset: "earliest" } as const;
      const options = { groupId: "g", maxBufferedBytes: LIMIT_BYTES, consumer };
      const handle = async (records: readonly { partition: number; key: unknown }[]) => {
        reached.add(records[0]!.partition);
        if (!isHealthy && handler.startsWith("failing")) throw new Error("the database is down");
        if (!isHealthy) await sim.clock.after(handler === "slow" ? 250 : 1_000);
        for (const { partition, key } of records) keys[partition]!.push(Number(key));
      };
      if (handler.endsWith("batch"))
        listeners.listen("t", { ...options, batch: true }, (_, { records }) => handle(records));
      else listeners.listen("t", options, (_, record) => handle([record]));
      await listeners.start();
      await sim.clock.after(5_000);
      assertWithinLimit(before);
      await sim.clock.after(75_000);
      assertWithinLimit(before);
      assert.equal(reached.size, PARTITIONS);

      isHealthy = true;
      await sim.clock.after(60_000);
      for (const seen of keys) assert.deepEqual(seen, [...Array(RECORDS).keys()]);
      assertWithinLimit(before);
    }));
}
