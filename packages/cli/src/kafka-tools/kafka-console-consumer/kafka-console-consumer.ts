import { Consumer, type Cluster, type KafkaOptions } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { signalExitCode, reportFailures, runTool } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { checkFlags, consumerProperties, settingsOfConsumer, startOffset } from "./check-flags.ts";
import { ConsumeLoop } from "./consume-loop.ts";
import { flags, type ToolOptions } from "./flags.ts";
import { selectedFormatter } from "./formatters.ts";

/** Java syntax that JavaScript interprets differently or does not support. */
const JAVA_ONLY_SYNTAX = /\\[AGHNQRXZhpz]|[*+?}]\+|\(\?(?:[a-z]+|>)|&&/i;

/** Printed for every group that uses the classic protocol. */
const CONSUMER_PROTOCOL_NOTE =
  "The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out. " +
  "See https://kafka.apache.org/documentation/#consumer_rebalance_protocol";

const description =
  "This tool helps to read data from Kafka topics and outputs it to standard output.";
const tool = { flags, description, descriptionWithoutArguments: description };

/**
 * Apache Kafka's kafka-console-consumer. Records go to standard output, and everything else to
 * standard error. It exits with 0 after a timeout, and with 1 after a broker error or for a record
 * that cannot be deserialized.
 */
export function kafkaConsoleConsumer(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(tool, { args, io }, (options) =>
    reportFailures(io, () => run(options, services, io)),
  );
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  checkFlags(options);
  const properties = await consumerProperties(options, services, io);
  const settings = settingsOfConsumer(options, properties, { io, services });
  const offset = startOffset(options);
  const timeoutMs = options.integer("timeout-ms", Number.MAX_SAFE_INTEGER) ?? -1;
  const formatter = await selectedFormatter(options, services, io);
  const maxMessages = options.integer("max-messages") ?? -1;

  const server = options.text("bootstrap-server") ?? "";
  const cluster = await connectCluster(services, server, settings);
  const isClassic = settings.consumer?.groupProtocol !== "consumer";
  if (isClassic && !options.has("partition")) io.err(CONSUMER_PROTOCOL_NOTE);

  try {
    const loop = new ConsumeLoop({
      consumer: await consumerOf(cluster, { options, settings: settings.consumer, offset }),
      formatter,
      maxMessages,
      timeoutMs: timeoutMs < 0 ? Number.POSITIVE_INFINITY : timeoutMs,
      skipsErrors: options.has("skip-message-on-error"),
      services,
      io,
    });
    const exitCode = await loop.run();
    return signalExitCode(services) || exitCode;
  } finally {
    cluster.close();
    if (options.has("enable-systest-events")) io.out("shutdown_complete");
  }
}

interface ConsumerContext {
  readonly options: ToolOptions;
  readonly settings: KafkaOptions["consumer"];
  readonly offset: ReturnType<typeof startOffset>;
}

/** Creates a group member, or a standalone consumer for --partition. */
async function consumerOf(
  cluster: Cluster,
  { options, settings, offset }: ConsumerContext,
): Promise<Consumer> {
  const topic = options.text("topic");
  const partition = options.integer("partition");
  if (topic === undefined || partition === undefined) {
    const topics = topic === undefined ? includePattern(options.text("include") ?? "") : [topic];
    return new Consumer(cluster, { ...settings, topics });
  }
  const reset = typeof offset === "number" ? {} : { autoOffsetReset: offset };
  const consumer = new Consumer(cluster, { ...settings, ...reset });
  await consumer.assign([{ topic, partition }]);
  if (typeof offset === "number") consumer.seek({ topic, partition, offset });
  return consumer;
}

/** Compiles a Java pattern that must match a whole name. Throws for Java-only syntax. */
function includePattern(text: string): RegExp {
  const [, flags = "", rest = text] = /^\(\?(i)\)(.*)$/.exec(text) ?? [];
  const javaSyntax = JAVA_ONLY_SYNTAX.exec(rest)?.[0];
  if (javaSyntax !== undefined) {
    throw new Error(
      `--include: found '${javaSyntax}' in '${text}', which is Java syntax that Naru does not support.`,
    );
  }
  try {
    return new RegExp(`^(?:${rest})$`, flags);
  } catch {
    throw new Error(`--include: found '${text}', expected a regular expression.`);
  }
}
