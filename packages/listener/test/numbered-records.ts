import type { Kafka, ProducerRecord } from "@naru/client";
import type { SimulatedRandom } from "@naru/runtime/simulated";
import type { WrittenRecord } from "./guarantees.ts";

const KEY_COUNT = 9;
const PAUSE_MS_MAX = 300;
const TRANSACTION_RECORDS_MAX = 5;
/** The value of aborted records, which no listener may receive. */
export const ABORTED = "aborted";

export interface NumbersToWrite {
  readonly topic: string;
  readonly partitionCount: number;
  readonly recordCount: number;
  /**
   * If true, transaction markers and aborted records are interleaved with the committed records.
   */
  readonly inTransactions: boolean;
  readonly random: SimulatedRandom;
}

/** Produces numbers over time, most with a key. A failure can produce duplicates. */
export async function writeNumbers(kafka: Kafka, options: NumbersToWrite): Promise<void> {
  const { recordCount, inTransactions, random } = options;
  const producer = kafka.producer();
  for (let next = 0; next < recordCount;) {
    const count = inTransactions ? 1 + random.integer(TRANSACTION_RECORDS_MAX) : 1;
    const end = Math.min(next + count, recordCount);
    const records = Array.from({ length: end - next }, (_, at) => recordOf(options, next + at));
    if (inTransactions) await writeTransaction(kafka, records, random);
    else await producer.send(records);
    next = end;
    await kafka.runtime.clock.after(random.integer(PAUSE_MS_MAX) * count);
  }
}

function recordOf({ topic, partitionCount }: NumbersToWrite, number: number): ProducerRecord {
  const key = number % 5 === 0 ? null : `key ${number % KEY_COUNT}`;
  return { topic, partition: number % partitionCount, key, value: String(number) };
}

/** Uses a new producer per attempt, which aborts any transaction that an earlier one left open. */
async function writeTransaction(
  kafka: Kafka,
  records: readonly ProducerRecord[],
  random: SimulatedRandom,
): Promise<void> {
  let isAborted = random.next() < 0.3;
  for (;;) {
    const producer = kafka.producer({ transactionalId: "writer" });
    try {
      await producer.transaction(async (tx) => {
        await tx.send(isAborted ? records.map((each) => ({ ...each, value: ABORTED })) : records);
        if (isAborted) throw new Error("on purpose");
      });
      return;
    } catch {
      isAborted = false;
    } finally {
      await producer.close();
    }
  }
}

/** Returns the committed records of the topic. */
export async function writtenRecords(kafka: Kafka, topic: string): Promise<WrittenRecord[]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const found: WrittenRecord[] = [];
  for await (const { partition, offset, key, value } of consumer.records({ until: "end" })) {
    found.push({
      topic,
      partition,
      offset,
      key: key?.toString() ?? null,
      message: String(value),
    });
  }
  return found;
}
