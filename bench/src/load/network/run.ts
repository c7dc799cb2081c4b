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
  const producing = await open(bootstrap, topicName);
  await producing.send("key", value);
  const firstSendMs = performance.now() - startMs;

  await producing.sendMany(keys, value);
  startMs = performance.now();
  for (let count = 0; count < sendCount; count += 1) await producing.sendMany(keys, value);
  const sendMs = performance.now() - startMs;
  await producing.close();

  let [count, firstRecordMs, consumeMs] = [0, 0, 0];
  startMs = performance.now();
  const consuming = await open(bootstrap, topicName);
  await consuming.consume(() => {
    count += 1;
    if (count === 1) firstRecordMs = performance.now() - startMs;
    if (count === sendCount * recordsPerSend) consumeMs = performance.now() - startMs;
    return consumeMs > 0;
  });
  await consuming.close();
  return { firstSendMs, sendMs, firstRecordMs, consumeMs };
}
