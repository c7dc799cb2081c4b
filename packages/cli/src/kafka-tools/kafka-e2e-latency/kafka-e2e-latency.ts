import type { Consumer, Kafka, ProducerRecord } from "@naru/client";
import { indexes, ledPartitions } from "@naru/lab/tools";
import { Histogram, type Random } from "@naru/runtime";
import type { Io } from "../../io.ts";
import { randomLetters, requireFlags } from "../framework/perf-tool.ts";
import {
  signalExitCode,
  reportFailures,
  runTool,
  readClientSettings,
  usageError,
} from "../framework/tool.ts";
import { connectKafka, type Services } from "../../services.ts";
import { flags, type ToolOptions } from "./flags.ts";

const description =
  "Measures the time from sending a record to receiving it, one record at a time.";
/** The required flags, in the order of the deprecated positional arguments. */
const requiredFlags = [
  "bootstrap-server",
  "topic",
  "num-records",
  "producer-acks",
  "record-size",
] as const;
const POLL_TIMEOUT_MS = 60_000;
const PRINT_EVERY = 1_000;

/** Apache Kafka's kafka-e2e-latency: measures the time from producing to consuming a record. */
export async function kafkaE2eLatency(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  const code = await reportFailures(io, () =>
    runTool(
      { flags, description, descriptionWithoutArguments: description },
      { args: positionalsToFlags(args, io), io },
      (options) => measure(options, services, io),
    ),
  );
  return signalExitCode(services) || code;
}

function positionalsToFlags(args: readonly string[], io: Io): readonly string[] {
  if (args.length === 0 || args.some((arg) => arg.startsWith("--"))) return args;
  if (args.length !== requiredFlags.length && args.length !== requiredFlags.length + 1) {
    throw new Error(
      `Invalid number of arguments. Expected 5 or 6 positional arguments, but got ${args.length}. ` +
        `Usage: ${requiredFlags.join(" ")} [optional] command-config`,
    );
  }
  io.out(
    "WARNING: Positional argument usage is deprecated and will be removed in Apache Kafka 5.0. " +
      `Please use named arguments instead: --${requiredFlags.join(", --")}`,
  );
  return args.flatMap((arg, index) => [`--${requiredFlags[index] ?? "command-config"}`, arg]);
}

function checkFlags(options: ToolOptions): void {
  requireFlags(options, requiredFlags);
  if (!["1", "all"].includes(options.text("producer-acks")!)) {
    throw usageError(
      "Invalid value for --producer-acks. Latency testing requires synchronous acknowledgement. Please use '1' or 'all'.",
    );
  }

  const limits = [
    ["num-records", 1, "a positive integer"],
    ["record-size", 0, "a non-negative integer"],
    ["record-key-size", 0, "a non-negative integer"],
    ["record-header-key-size", 0, "a non-negative integer"],
    ["record-header-size", -1, "a non-negative integer or -1 for null header value"],
    ["num-headers", 0, "a non-negative integer"],
  ] as const;
  for (const [name, min, expected] of limits) {
    if ((options.integer(name) ?? min) < min)
      throw usageError(`Value for --${name} must be ${expected}.`);
  }
}

async function measure(options: ToolOptions, services: Services, io: Io): Promise<number> {
  checkFlags(options);
  const { clock, random } = services.runtime;
  const settings = await readClientSettings(options.text("command-config"), { services, io });

  await using kafka = await connectKafka(services, options.text("bootstrap-server")!, settings);
  const consumer = await consumerAtEnd(kafka, options.text("topic")!, io);
  const producer = kafka.producer({
    acks: options.text("producer-acks") === "1" ? 1 : "all",
    lingerMs: 0,
  });

  const latencies = new Histogram();
  for (let index = 0; index < options.integer("num-records")!; index += 1) {
    const record = randomRecord(options, random);
    const startMs = clock.monotonicMs();
    await producer.send(record);
    const received = await consumer.poll({ timeoutMs: POLL_TIMEOUT_MS, signal: services.stop });
    const latencyMs = clock.monotonicMs() - startMs;

    if (received.length === 0)
      throw new Error(`poll() timed out before finding a result (timeout:[${POLL_TIMEOUT_MS}ms])`);
    if (received.length > 1 || received[0]!.value?.equals(record.value) !== true) {
      throw new Error(
        `topic ${record.topic}: found a record that was not sent, expected a topic without other producers.`,
      );
    }

    if (index % PRINT_EVERY === 0) io.out(`${index}\t${latencyMs.toFixed(6)}`);
    latencies.record(latencyMs);
  }

  const percentiles = [50, 99, 99.9].map(
    (percent) => `${percent}th = ${Math.floor(latencies.quantile(percent / 100))}`,
  );
  io.out(`Avg latency: ${latencies.meanMs.toFixed(4)} ms`);
  io.out(`Percentiles: ${percentiles.join(", ")}`);
  return 0;
}

async function consumerAtEnd(kafka: Kafka, topic: string, io: Io): Promise<Consumer> {
  const admin = kafka.admin();
  if (!(await admin.listTopics()).some(({ name }) => name === topic)) {
    io.out(
      `Topic "${topic}" does not exist. Will create topic with 1 partition(s) and replication factor = 1`,
    );
    await admin.createTopic({ name: topic, numPartitions: 1, replicationFactor: 1 });
  }
  const consumer = kafka.consumer({
    enableAutoCommit: false,
    fetchMinBytes: 1,
    autoOffsetReset: "latest",
    isolationLevel: kafka.defaults.consumer?.isolationLevel ?? "read_uncommitted",
  });
  await consumer.assign(await ledPartitions(admin, [topic]));
  await consumer.seekToEnd();
  return consumer;
}

function randomRecord(
  options: ToolOptions,
  random: Random,
): ProducerRecord & { value: Uint8Array } {
  const letters = (name: Parameters<ToolOptions["has"]>[0]): Uint8Array =>
    randomLetters(random, options.integer(name) ?? 0);
  return {
    topic: options.text("topic")!,
    key: letters("record-key-size"),
    value: letters("record-size"),
    headers: indexes(options.integer("num-headers") ?? 0).map(
      () =>
        [
          Buffer.from(letters("record-header-key-size")).toString(),
          options.integer("record-header-size") === -1 ? null : letters("record-header-size"),
        ] as const,
    ),
  };
}
