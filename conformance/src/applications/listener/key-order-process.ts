// Appends each processed record's "DOCUMENT VERSION" to a ledger file, until it is killed.
// Arguments: BOOTSTRAP_SERVERS TOPIC FILE.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { Hold, KafkaListeners } from "@naru/listener";

const [bootstrapServers, topic, file] = process.argv.slice(2) as [string, string, string];
const documentOf = (message: string): string => message.split(" ")[0]!;
/** The records that have failed once in this process. */
const retried = new Set<string>();

const listeners = new KafkaListeners(new Kafka({ bootstrapServers }));
listeners.listen(
  topic,
  {
    groupId: topic,
    batch: true,
    ordering: "key",
    orderingKey: ({ value }) => documentOf(String(value)),
    concurrency: 8,
    commitIntervalMs: 100,
    // A static member replaces its killed predecessor without waiting for the session timeout.
    consumer: { autoOffsetReset: "earliest", maxPollRecords: 20, groupInstanceId: "only" },
  },
  async (messages, batch) => {
    const failedDocuments = new Set<string>();
    await sleep(10 + ((batch.records[0]!.offset * 7) % 40));

    for (const [index, message] of messages.entries()) {
      if (failedDocuments.has(documentOf(message))) continue;

      if (batch.records[index]!.offset % 37 === 0 && !retried.has(message)) {
        retried.add(message);
        failedDocuments.add(documentOf(message));
        batch.fail(index, new Hold());
      } else appendFileSync(file, `${message}\n`);
    }
  },
);
await listeners.start();
