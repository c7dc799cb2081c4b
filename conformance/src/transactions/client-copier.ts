// Copies one topic to another with Naru's client, in one transaction per consumed batch.
//
//   client-copier.ts SERVERS FROM TO TRANSACTIONAL_ID TIMEOUT_MS SEED
//
// Records keep their partition. One batch in ten fails on purpose and is consumed again. Exits with
// code 0 after copying all records that FROM had at startup.
import { Kafka } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";

const [bootstrapServers = "", source = "", target = "", transactionalId = "", timeout, seed] =
  process.argv.slice(2);
const random = new SeededRandom(Number(seed));

class InjectedFailure extends Error {}

await using kafka = new Kafka({ bootstrapServers });
const producer = kafka.producer({ transactionalId, transactionTimeoutMs: Number(timeout) });
const consumer = kafka.consumer({
  topics: [source],
  groupId: target,
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 1_000,
  enableAutoCommit: false,
  autoOffsetReset: "earliest",
  isolationLevel: "read_committed",
});

async function copy(): Promise<void> {
  for await (const batch of consumer.batches({ until: "end" })) {
    await producer.transaction(batch, async (tx) => {
      const { partition, records } = batch;
      await tx.send(records.map(({ value }) => ({ topic: target, partition, value })));
      if (random.chance(0.1)) throw new InjectedFailure();
    });
  }
}

for (let isCopied = false; !isCopied;) {
  try {
    await copy();
    isCopied = true;
  } catch (error) {
    // Records of the failed batch are read again by the next loop.
    if (!(error instanceof InjectedFailure)) throw error;
  }
}
