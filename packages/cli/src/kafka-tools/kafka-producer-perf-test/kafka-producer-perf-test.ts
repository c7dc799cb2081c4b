import { resolve } from "node:path";
import { randomUuid } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import type { Io } from "../../io.ts";
import {
  clientFileProperties,
  propertiesFromArgs,
  type Properties,
} from "../framework/client-properties.ts";
import { UsageError } from "../framework/parsed-flags.ts";
import { clientOf, metricLines, randomLetters } from "../framework/perf-tool.ts";
import { toolErrorText, signalExitCode } from "../framework/tool.ts";
import { usage } from "../framework/usage.ts";
import type { Services } from "../../services.ts";
import { flags, readFlags, renamedFlags, type ToolOptions } from "./flags.ts";
import { PerfRun, type PerfPlan } from "./perf-run.ts";

/** Values are slices of a pool this large. It exceeds a batch, so compression finds no repeats. */
const POOL_BYTES = 4 * 2 ** 20;

/** Runs kafka-producer-perf-test. As in Kafka's tool, failed records are logged, not counted. */
export async function kafkaProducerPerfTest(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  if (args.length === 0 || args.includes("--help") || args.includes("-h")) {
    for (const line of ["Measures how fast a producer sends.", ...usage(flags)]) io.out(line);
    return args.length === 0 ? 0 : 1;
  }
  try {
    const exitCode = await measure(readFlags(args), services, io);
    return signalExitCode(services) || exitCode;
  } catch (error) {
    io.err(
      `kafka-producer-perf-test: error: ${error instanceof UsageError ? messageOf(error) : toolErrorText(error)}`,
    );
    return 1;
  }
}

async function measure(options: ToolOptions, services: Services, io: Io): Promise<number> {
  const valueOf = await valuesOf(options, services, io);
  for (const [old, name] of renamedFlags.filter(([flag]) => options.has(flag))) {
    io.out(
      `Option --${old} has been deprecated and will be removed in a future version. Use --${name} instead.`,
    );
  }
  const properties = await propertiesOf(options, services);

  const plan: PerfPlan = {
    topic: options.text("topic")!,
    recordCount: Number(options.text("num-records")),
    recordsPerSecond: Number(options.text("throughput")),
    warmUpCount: Number(options.text("warmup-records") ?? 0),
    reportEveryMs: Number(options.text("reporting-interval") ?? 5_000),
    transactionMs: properties.has("transactional.id")
      ? Number(options.text("transaction-duration-ms") ?? 3_000)
      : undefined,
    valueOf,
  };

  await using kafka = await clientOf(properties, "producer", services, io);
  const producer = kafka.producer();
  if (plan.warmUpCount > 0) {
    io.out(
      `Warmup first ${plan.warmUpCount} records. Steady state results will print after the complete test summary.`,
    );
  }
  const exitCode = await new PerfRun(plan, services.runtime.clock, io).run(producer, services.stop);
  if (!options.has("print-metrics")) return exitCode;

  const clientId = properties.get("client.id")!;
  for (const line of metricLines(producer.metrics(), { group: "producer-metrics", clientId }))
    io.out(line);
  return exitCode;
}

async function propertiesOf(options: ToolOptions, services: Services): Promise<Properties> {
  const properties = new Map([
    ["client.id", "perf-producer-client"],
    // Match the Java producer's default. Naru's producer does not linger by default.
    ["linger.ms", "5"],
    ...(await clientFileProperties(
      options.text("command-config") ?? options.text("producer.config"),
      services,
    )),
    ...propertiesFromArgs([...options.all("command-property"), ...options.all("producer-props")]),
  ]);

  for (const servers of options.all("bootstrap-server"))
    properties.set("bootstrap.servers", servers);
  for (const id of options.all("transactional-id")) properties.set("transactional.id", id);
  if (options.has("transaction-duration-ms") && !properties.has("transactional.id")) {
    properties.set(
      "transactional.id",
      `performance-producer-${randomUuid(services.runtime.random)}`,
    );
  }

  return properties;
}

async function valuesOf(
  options: ToolOptions,
  services: Services,
  io: Io,
): Promise<PerfPlan["valueOf"]> {
  const { random } = services.runtime;
  const [size, file] = [options.integer("record-size"), options.text("payload-file")];
  if (size !== undefined) {
    const pool = randomLetters(
      random,
      size + Math.min(POOL_BYTES, size * Number(options.text("num-records"))),
    );
    return (index) => {
      const at = (index * size) % POOL_BYTES;
      return pool.subarray(at, at + size);
    };
  }

  if (file === undefined) return (index) => Buffer.from(String(index));

  io.out(`Reading payloads from: ${resolve(file)}`);
  const texts = (await services.readText(file)).split(
    // Line endings in the file have been converted to line feeds.
    new RegExp((options.text("payload-delimiter") ?? "\n").replaceAll(/\\r\\n|\r\n/g, "\n")),
  );
  if (texts.at(-1) === "") texts.pop();
  if (texts.length === 0) throw new Error("File does not exist or empty file provided.");

  io.out(`Number of records read: ${texts.length}`);
  const payloads = texts.map((text) => Buffer.from(text));
  return () => payloads[random.integer(payloads.length)]!;
}
