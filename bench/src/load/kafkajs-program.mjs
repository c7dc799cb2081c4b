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

function startMeasuring() {
  const [cpu, beganMs] = [process.cpuUsage(), performance.now()];
  return (extraFigures) => {
    const { user, system } = process.cpuUsage(cpu);
    const figures = {
      "records/s": (count / (performance.now() - beganMs)) * 1e3,
      "records/CPU-s": (count / (user + system)) * 1e6,
      "peak MB": peakMb(),
    };
    console.log(JSON.stringify({ ...figures, ...extraFigures }));
    process.exit(0);
  };
}

async function produce(concurrency) {
  const producer = kafka.producer();
  await producer.connect();
  const send = (index) =>
    producer.send({ topic, messages: [{ key: String(10_000_000 + index), value }] });
  const run = async (records) => {
    const latencies = [];
    for (let sent = 0; sent < records; sent += concurrency) {
      const beganMs = performance.now();
      await Promise.all(Array.from({ length: concurrency }, (_, index) => send(sent + index)));
      latencies.push(performance.now() - beganMs);
    }
    return latencies.toSorted((a, b) => a - b);
  };
  await run(count / 2);
  const reportAndExit = startMeasuring();
  const latencies = await run(count);
  const percentile = (fraction) => latencies[Math.floor(latencies.length * fraction)];
  reportAndExit({ "p50 ms": percentile(0.5), "p99 ms": percentile(0.99) });
}

async function consume() {
  const from = { fromBeginning: true };
  const consumer = kafka.consumer(configOf({ groupId: `bench-${process.pid}`, ...from }));
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], ...(!isConfluent && from) });
  const reportAndExit = startMeasuring();
  let bytes = 0;
  const onMessage = (message) => {
    bytes += message.value.length;
    if (bytes === count * value.length) reportAndExit();
  };
  const handlers = {
    eachMessage: async ({ message }) => onMessage(message),
    eachBatch: async ({ batch }) => batch.messages.forEach(onMessage),
  };
  await consumer.run({ [kind]: handlers[kind] });
}

await (kind.startsWith("each") ? consume() : produce(Number(kind)));
