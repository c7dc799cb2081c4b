import type { Kafka, ProducerRecord } from "@naru/client";
import type { SimulatedRandom } from "@naru/runtime/simulated";
import type { WrittenRecord } from "./guarantees.ts";

const KEYS = 9;
const PAUSE_MS_MAX = 300;
const IN_TRANSACTION_MAX = 5;
/** Value of records that no listener may see. */
export const ABORTED = "aborted";

export interface NumbersToWrite {
  readonly topic: string;
  readonly partitionCount: number;
  readonly recordCount: number;
  /** Then markers and aborted records stand between those that count. */
  readonly inTransactions: boolean;
  readonly chance: SimulatedRandom;
}

/** Writes numbers as time goes by: some have a key. After a failure some may be there twice. */
export async function writeNumbers(kafka: Kafka, numbers: NumbersToWrite): Promise<void> {
  const { recordCount, inTransactions, chance } = numbers;
  const producer = kafka.producer();
  for (let next = 0; next < recordCount;) {
    const count = inTransactions ? 1 + chance.integer(IN_TRANSACTION_MAX) : 1;
    const end = Math.min(next + count, recordCount);
    const records = Array.from({ length: end - next }, (_, at) => recordOf(numbers, next + at));
    if (inTransactions) await writeTransaction(kafka, records, chance);
    else await producer.send(records);
    next = end;
    await kafka.runtime.clock.after(chance.integer(PAUSE_MS_MAX) * count);
  }
}

function recordOf({ topic, partitionCount }: NumbersToWrite, number: number): ProducerRecord {
  const key = number % 5 === 0 ? null : `key ${number % KEYS}`;
  return { topic, partition: number % partitionCount, key, value: String(number) };
}

/** Each with a producer of its own: whatever an earlier one has left open is aborted first. */
async function writeTransaction(
  kafka: Kafka,
  records: readonly ProducerRecord[],
  chance: SimulatedRandom,
): Promise<void> {
  let isAborted = chance.next() < 0.3;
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

/** What stands in the topic in the end. */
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
