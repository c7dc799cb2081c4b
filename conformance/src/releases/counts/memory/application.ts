// node application.ts CHECKOUT BOOTSTRAP_SERVERS PROGRAM_NAME
// Runs one listener, and prints the bytes per record that reached V8's old generation.
import { setImmediate } from "node:timers/promises";
import { loadPackage, type Packages } from "../packages.ts";
import { INPUT } from "../records.ts";
import { countOldBytes } from "./old-generation.ts";
import { memoryPrograms } from "./programs.ts";

const RUN_MS_MAX = 120_000;

const [checkout, bootstrapServers, name] = process.argv.slice(2) as [string, string, string];
const { options, recordCount, hasTelemetry } = memoryPrograms.find((each) => each.name === name)!;

const client = await loadPackage<Packages["client"]>(checkout, "client/src");
const listener = await loadPackage<Packages["listener"]>(checkout, "listener/src");
if (hasTelemetry) await import("./telemetry-sdk.ts");

let handledCount = 0;
let stopCounting: (() => number) | undefined;

async function handle(count: number): Promise<void> {
  await setImmediate();
  handledCount += count;

  if (stopCounting === undefined && handledCount >= recordCount / 2) {
    handledCount = 0;
    stopCounting = countOldBytes();
  } else if (handledCount >= recordCount) {
    console.log(Math.round(stopCounting!() / handledCount));
    process.exit(0);
  }
}

setTimeout(() => {
  throw new Error(`unfinished after ${RUN_MS_MAX / 1_000} s`);
}, RUN_MS_MAX);

const kafka = new client.Kafka({ bootstrapServers });
const group = { groupId: crypto.randomUUID(), consumer: { autoOffsetReset: "earliest" } } as const;
if (options === "stream") {
  for await (const { done } of new listener.RecordStream(kafka, INPUT, group)) {
    await handle(1);
    done();
  }
} else {
  const listeners = new listener.KafkaListeners(kafka);
  listeners.listen(INPUT, { ...group, ...options }, (value: unknown) =>
    handle(Array.isArray(value) ? value.length : 1),
  );
  await listeners.start();
}
