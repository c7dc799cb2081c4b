import type { Consumer, Kafka } from "@naru/client";
import { MB } from "@naru/lab/tools";
import type { Io } from "../../io.ts";
import {
  clientFileProperties,
  propertiesFromArgs,
  type Properties,
} from "../framework/client-properties.ts";
import { javaDateFormat } from "../framework/java-date-format.ts";
import { clientOf, metricLines, requireFlags } from "../framework/perf-tool.ts";
import { signalExitCode, reportFailures, runTool, usageError } from "../framework/tool.ts";
import type { Services } from "../../services.ts";
import { flags, type ToolOptions } from "./flags.ts";

const description = "Measures how fast a consumer reads.";
const COLUMNS =
  "data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec";
const POLL_MS = 100;

/** A snapshot of the cumulative totals. */
interface Progress {
  atMs: number;
  records: number;
  bytes: number;
  rebalanceMs: number;
}

/** Runs kafka-consumer-perf-test. Exits with 1 if it has received too few records. */
export function kafkaConsumerPerfTest(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(
    { flags, description, descriptionWithoutArguments: description },
    { args, io },
    (options) =>
      reportFailures(io, async () => {
        checkFlags(options, io);
        const properties = await propertiesOf(options, services);
        await using kafka = await clientOf(properties, "consumer", services, io);
        const { consumer, isComplete } = await measure(kafka, options, services, io);

        const names = {
          group: "consumer-fetch-manager-metrics",
          clientId: properties.get("client.id")!,
        };
        if (options.has("print-metrics"))
          for (const line of metricLines(consumer.metrics(), names)) io.out(line);
        return signalExitCode(services) || (isComplete ? 0 : 1);
      }),
  );
}

function checkFlags(options: ToolOptions, io: Io): void {
  requireFlags(options, ["bootstrap-server"]);
  for (const [flag, other] of [
    ["topic", "include"],
    ["messages", "num-records"],
  ] as const) {
    if (options.has(flag) !== options.has(other)) continue;
    throw usageError(`Exactly one of the following arguments is required: [${flag}], [${other}]`);
  }
  if (options.has("consumer.config") && options.has("command-config")) {
    throw usageError(`Option "[consumer.config]" can't be used with option "[command-config]"`);
  }
  for (const [old, name] of [
    ["messages", "num-records"],
    ["consumer.config", "command-config"],
  ] as const) {
    if (options.has(old)) io.out(`Warning: --${old} is deprecated. Use --${name} instead.`);
  }
}

async function propertiesOf(options: ToolOptions, services: Services): Promise<Properties> {
  return new Map([
    ["client.id", "perf-consumer-client"],
    ["isolation.level", "read_uncommitted"],
    ...(await clientFileProperties(
      options.text("command-config") ?? options.text("consumer.config"),
      services,
    )),
    ...propertiesFromArgs(options.all("command-property")),
    ...options.all("socket-buffer-size").map((size) => ["receive.buffer.bytes", size] as const),
    ["bootstrap.servers", options.text("bootstrap-server")!],
    [
      "group.id",
      options.text("group") ?? `perf-consumer-${services.runtime.random.integer(100_000)}`,
    ],
    ["max.partition.fetch.bytes", String(options.integer("fetch-size") ?? MB)],
    ["auto.offset.reset", options.has("from-latest") ? "latest" : "earliest"],
    ["check.crcs", "false"],
  ]);
}

function limitsOf(options: ToolOptions) {
  const long = (name: Parameters<ToolOptions["has"]>[0]) =>
    options.integer(name, Number.MAX_SAFE_INTEGER);
  const intervalMs = long("reporting-interval") ?? 5_000;
  if (intervalMs <= 0) throw new Error("Reporting interval must be greater than 0.");
  return {
    recordCount: long("num-records") ?? long("messages")!,
    timeoutMs: long("timeout") ?? 10_000,
    intervalMs: options.has("show-detailed-stats") ? intervalMs : Infinity,
    date: javaDateFormat(options.text("date-format") ?? "yyyy-MM-dd HH:mm:ss:SSS"),
  };
}

async function measure(
  kafka: Kafka,
  options: ToolOptions,
  { runtime: { clock }, stop }: Services,
  io: Io,
): Promise<{ consumer: Consumer; isComplete: boolean }> {
  const { recordCount, timeoutMs, intervalMs, date } = limitsOf(options);
  const isDetailed = options.has("show-detailed-stats");
  if (!options.has("hide-header"))
    io.out(`${isDetailed ? "time, threadId" : "start.time, end.time"}, ${COLUMNS}`);

  const now: Progress = { atMs: clock.nowMs(), records: 0, bytes: 0, rebalanceMs: 0 };
  const consumer = subscribe(kafka, options, now);
  let reported = { ...now };
  let receivedAtMs = now.atMs;

  while (now.records < recordCount && !stop.aborted) {
    const records = await consumer.poll({ lazy: true, timeoutMs: POLL_MS });
    now.atMs = clock.nowMs();
    if (records.length > 0) receivedAtMs = now.atMs;
    now.records += records.length;
    for (const { serializedKeySize, serializedValueSize } of records) {
      now.bytes += Math.max(0, serializedKeySize) + Math.max(0, serializedValueSize);
    }

    if (receivedAtMs - reported.atMs >= intervalMs) {
      io.out(`${date(now.atMs)}, 0, ${columns(reported, now)}`);
      reported = { ...now };
    }
    if (now.atMs - receivedAtMs <= timeoutMs) continue;

    io.out(
      `WARNING: Exiting before consuming the expected number of records: timeout (${timeoutMs} ms) exceeded. ` +
        "You can use the --timeout option to increase the timeout.",
    );
    break;
  }

  if (!isDetailed) io.out(`${date(reported.atMs)}, ${date(now.atMs)}, ${columns(reported, now)}`);
  return { consumer, isComplete: now.records >= recordCount };
}

/** Creates a consumer that adds the duration of each rebalance to `progress`. */
function subscribe(kafka: Kafka, options: ToolOptions, progress: Progress): Consumer {
  const { clock } = kafka.runtime;
  let joiningSinceMs: number | undefined = progress.atMs;
  return kafka.consumer({
    topics: options.has("topic")
      ? options.all("topic")
      : new RegExp(`^(?:${options.text("include")})$`),
    onPartitionsRevoked() {
      joiningSinceMs = clock.nowMs();
    },
    onPartitionsAssigned() {
      if (joiningSinceMs !== undefined) progress.rebalanceMs += clock.nowMs() - joiningSinceMs;
      joiningSinceMs = undefined;
    },
  });
}

/** Formats a result row. Totals are cumulative, while rates and times cover the interval. */
function columns(from: Progress, to: Progress): string {
  const elapsedMs = to.atMs - from.atMs;
  const rebalanceMs = Math.min(elapsedMs, to.rebalanceMs - from.rebalanceMs);
  const fetchMs = elapsedMs - rebalanceMs;
  const [megabytes, records] = [(to.bytes - from.bytes) / MB, to.records - from.records];
  const rate = (amount: number, ms: number): string =>
    (ms > 0 ? (amount * 1_000) / ms : 0).toFixed(4);
  return [
    (to.bytes / MB).toFixed(4),
    rate(megabytes, elapsedMs),
    to.records,
    rate(records, elapsedMs),
    rebalanceMs,
    fetchMs,
    rate(megabytes, fetchMs),
    rate(records, fetchMs),
  ].join(", ");
}
