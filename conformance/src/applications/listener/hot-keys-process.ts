// Appends each processed record's "KEY VERSION" to a ledger file, and prints it.
// Arguments: BOOTSTRAP_SERVERS TOPIC GROUP FILE OPTIONS_JSON HOT_MS. It also runs on old releases.
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";

type Arguments = [string, string, string, string, string, string];
const [bootstrapServers, topic, groupId, file, options, hotMs] = process.argv.slice(2) as Arguments;

const { clientId, ...tuning } = JSON.parse(options) as { clientId?: string };

const listeners = new KafkaListeners(new Kafka({ bootstrapServers, clientId }));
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
    ...tuning,
  },
  async (message) => {
    await sleep(message.startsWith("hot") ? Number(hotMs) : 5);
    appendFileSync(file, `${message}\n`);
    console.log(message);
  },
);
await listeners.start();
