// Runs a KafkaJS program with any KafkaJS-compatible package, and prints the results as JSON. It is
// plain JavaScript, so that type stripping does not add to the measured memory.
//
//   node kafkajs-program.mjs PACKAGE CASE BOOTSTRAP TOPIC COUNT
import { createRequire } from "node:module";

const [file, kind, bootstrap, topic, countText] = process.argv.slice(2);
const count = Number(countText);
const require = createRequire(import.meta.url);
const loaded = require(file);
const isConfluent = "KafkaJS" in loaded;
const { Kafka, logLevel } = loaded.KafkaJS ?? loaded;
const configOf = (config) => (isConfluent ? { kafkaJS: config } : config);
const kafka = new Kafka(configOf({ brokers: [bootstrap], logLevel: logLevel.NOTHING }));
const value = Buffer.alloc(100, "x");

/** Returns the peak RSS. `maxRSS` is unsuitable because it starts at the parent process's value. */
function peakMb() {
  const status = require("node:fs").readFileSync("/proc/self/status", "utf8");
  return Number(/VmHWM:\s*(\d+)/.exec(status)[1]) / 1_024;
}

function begin() {
  const [cpu, beganMs] = [process.cpuUsage(), performance.now()];
  return (more) => {
    const { user, system } = process.cpuUsage(cpu);
    const figures = {
      "records/s": (count / (performance.now() - beganMs)) * 1e3,
      "records/CPU-s": (count / (user + system)) * 1e6,
      "peak MB": peakMb(),
    };
    console.log(JSON.stringify({ ...figures, ...more }));
    process.exit(0);
  };
}

async function produce(atOnce) {
  const producer = kafka.producer();
  await producer.connect();
  const send = (index) =>
    producer.send({ topic, messages: [{ key: String(10_000_000 + index), value }] });
  const run = async (records) => {
    const latencies = [];
    for (let sent = 0; sent < records; sent += atOnce) {
      const beganMs = performance.now();
      await Promise.all(Array.from({ length: atOnce }, (_, index) => send(sent + index)));
      latencies.push(performance.now() - beganMs);
    }
    return latencies.toSorted((a, b) => a - b);
  };
  await run(count / 2);
  const end = begin();
  const latencies = await run(count);
  const at = (share) => latencies[Math.floor(latencies.length * share)];
  end({ "p50 ms": at(0.5), "p99 ms": at(0.99) });
}

async function consume() {
  const from = { fromBeginning: true };
  const consumer = kafka.consumer(configOf({ groupId: `bench-${process.pid}`, ...from }));
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], ...(!isConfluent && from) });
  const end = begin();
  let bytes = 0;
  const take = (message) => {
    bytes += message.value.length;
    if (bytes === count * value.length) end();
  };
  const handlers = {
    eachMessage: async ({ message }) => take(message),
    eachBatch: async ({ batch }) => batch.messages.forEach(take),
  };
  await consumer.run({ [kind]: handlers[kind] });
}

await (kind.startsWith("each") ? consume() : produce(Number(kind)));
