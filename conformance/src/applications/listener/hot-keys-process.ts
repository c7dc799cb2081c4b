// Appends each processed record's "KEY VERSION" to a ledger file, until it is killed.
// Arguments: BOOTSTRAP_SERVERS TOPIC GROUP FILE OPTIONS_JSON HOT_MS. It also runs on release 0.8.0.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";

type Arguments = [string, string, string, string, string, string];
const [bootstrapServers, topic, groupId, file, options, hotMs] = process.argv.slice(2) as Arguments;

const listeners = new KafkaListeners(new Kafka({ bootstrapServers }));
listeners.listen(
  topic,
  {
    groupId,
    ordering: "key",
    concurrency: 20,
    commitIntervalMs: 100,
    maxBufferedBytes: 400_000,
    // A static member replaces its killed predecessor without waiting for the session timeout.
    consumer: {
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
      groupInstanceId: "only",
    },
    ...(JSON.parse(options) as object),
  },
  async (message) => {
    await sleep(message.startsWith("hot") ? Number(hotMs) : 5);
    appendFileSync(file, `${message}\n`);
  },
);
await listeners.start();
