// Runs one JavaScript client in its own process, and prints NetworkFigures as JSON.
//   run.js CLIENT BOOTSTRAP TOPIC SENDS RECORDS_PER_SEND
import type { ClientName } from "../clients/client-load.ts";
import { loadClient } from "../clients/load-client.ts";
import type { NetworkFigures } from "./network-figures.ts";

const [name = "", bootstrap = "", topic = "", ...numbers] = process.argv.slice(2);
const [sendCount = 0, recordsPerSend = 0] = numbers.map(Number);
const value = Buffer.alloc(1_024, "x");
const keys = Array.from({ length: recordsPerSend }, () => "key");
const open = await loadClient(name as ClientName);

// The first pass warms up the JIT compiler. It has its own topic, and is not reported.
await measure(`${topic}-warm-up`);
console.log(JSON.stringify(await measure(topic)));
process.exit(0);

async function measure(topicName: string): Promise<NetworkFigures> {
  let startMs = performance.now();
  const producerClient = await open(bootstrap, topicName);
  await producerClient.send("key", value);
  const firstSendMs = performance.now() - startMs;

  await producerClient.sendMany(keys, value);
  startMs = performance.now();
  for (let count = 0; count < sendCount; count += 1) await producerClient.sendMany(keys, value);
  const sendMs = performance.now() - startMs;
  await producerClient.close();

  let [count, firstRecordMs, consumeMs] = [0, 0, 0];
  startMs = performance.now();
  const consumerClient = await open(bootstrap, topicName);
  await consumerClient.consume(() => {
    count += 1;
    if (count === 1) firstRecordMs = performance.now() - startMs;
    if (count === sendCount * recordsPerSend) consumeMs = performance.now() - startMs;
    return consumeMs > 0;
  });
  await consumerClient.close();
  return { firstSendMs, sendMs, firstRecordMs, consumeMs };
}
