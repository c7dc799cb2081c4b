// A job queue on one partition. Three workers resize four images each at a time. One job fails once
// and is retried, and one is invalid and becomes a dead letter. The broker runs in this process.
//
//   npm start -w examples/job-queue
import { setTimeout as sleep } from "node:timers/promises";
import { startBroker } from "naru/broker";
import { deadLetters, Kafka, KafkaListeners, Reject } from "naru";

const files = Array.from({ length: 60 }, (_, index) => `${index}.png`);
const resizedBy = new Map<string, string>();

await using broker = await startBroker({ memory: true });
await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
await kafka.admin().createTopic({ name: "images", numPartitions: 1 });

/** In production, each worker is a separate process. */
async function startWorker(name: string): Promise<KafkaListeners> {
  const listeners = new KafkaListeners(kafka);
  listeners.listen(
    "images",
    {
      groupId: "resizers",
      groupType: "share",
      concurrency: 4,
      retryableTopic: { attempts: 3, backoff: { delay: 200 } },
    },
    async (file, { attempt, signal }) => {
      if (file === "13.png") throw new Reject(`${file} is not an image`);
      if (file === "7.png" && attempt === 1) throw new Error("storage is unavailable");
      await sleep(200, undefined, { signal });
      resizedBy.set(file, name);
    },
  );
  await listeners.start();
  return listeners;
}

const names = ["worker-1", "worker-2", "worker-3"];
const workers = await Promise.all(names.map(startWorker));
await kafka.producer().send(files.map((value) => ({ topic: "images", value })));
while (resizedBy.size < files.length - 1) await sleep(50);
await Promise.all(workers.map((worker) => worker.close()));

console.log(`Resized ${resizedBy.size} of ${files.length} images.`);
for (const name of names) {
  console.log(`  ${name}: ${[...resizedBy.values()].filter((each) => each === name).length}`);
}
for await (const { failure } of deadLetters(kafka, "images-dlt")) {
  console.log(`Dead letter: ${failure?.message}`);
}
