import type { ShareConsumerOptions } from "@naru/client";
import { clusterBehind, ShareConsumer, shareDefaults } from "@naru/client/parts";
import { LinkedAbortController } from "@naru/runtime";
import type { Io } from "../../io.ts";
import { connectKafka, type Services } from "../../services.ts";
import { clientSettings } from "../framework/client-properties.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";
import { signalExitCode, reportFailures, runTool, usageError } from "../framework/tool.ts";
import { consumerProperties } from "../kafka-console-consumer/check-flags.ts";
import type { FlagName } from "../kafka-console-consumer/flags.ts";
import { selectedFormatter } from "../kafka-console-consumer/formatters.ts";
import { flags } from "./flags.ts";
import { printRecords, type PrintOptions } from "./print-records.ts";

type ToolOptions = ParsedFlags<FlagName | keyof typeof flags>;

const NAME = "console-share-consumer";
const description = "Consumes a topic as a member of a share group, and prints the records.";
const tool = { flags, description, descriptionWithoutArguments: description };

/** Apache Kafka's kafka-console-share-consumer, with the exit codes of kafka-console-consumer. */
export function kafkaConsoleShareConsumer(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(tool, { args, io }, (options) =>
    reportFailures(io, () => run(options, services, io)),
  );
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  const [topic, server] = [options.text("topic"), options.text("bootstrap-server")];
  if (topic === undefined) throw usageError("--topic is a required argument");
  if (server === undefined) throw usageError('Missing required argument "[bootstrap-server]"');

  const properties = new Map([
    ["client.id", NAME],
    ...(await consumerProperties(options, services, io)),
  ]);
  const outputOptions = await printOptions(options, services, io);
  const acquireMode = properties.get("share.acquire.mode");
  properties.delete("share.acquire.mode");
  const settings = clientSettings(properties, "consumer", io);

  for (const key of ["auto.offset.reset", "isolation.level"]) {
    if (!properties.has(key)) continue;
    throw new Error(
      `${key} does not apply to a share group. Set share.${key} in the group's configuration.`,
    );
  }

  const kafka = await connectKafka(services, server, settings);

  try {
    // Like Kafka's tool, and unlike kafka.shareConsumer, it does not configure the group.
    const consumer = new ShareConsumer(clusterBehind(kafka), {
      ...shareDefaults(settings),
      ...settings.consumer,
      groupId: options.text("group") ?? properties.get("group.id") ?? NAME,
      topics: [topic],
      shareAcknowledgementMode: "explicit",
      shareAcquireMode: acquireMode as ShareConsumerOptions["shareAcquireMode"],
    });
    const exitCode = await printRecords(consumer, outputOptions, io);
    return signalExitCode(services) || exitCode;
  } finally {
    await kafka.close();
    if (options.has("enable-systest-events")) io.out("shutdown_complete");
  }
}

async function printOptions(
  options: ToolOptions,
  services: Services,
  io: Io,
): Promise<PrintOptions> {
  const types = (["reject", "release"] as const).filter((type) => options.has(type));
  if (types.length > 1) throw usageError("At most one of --reject and --release may be specified.");
  const maxMessages = options.integer("max-messages") ?? -1;
  const timeoutMs = options.integer("timeout-ms") ?? -1;
  return {
    formatter: await selectedFormatter(options, services, io),
    acknowledgement: types[0] ?? "accept",
    rejectsOnError: options.has("reject-message-on-error"),
    maxMessages: maxMessages === -1 ? Infinity : maxMessages,
    timeoutMs: timeoutMs < 0 ? undefined : timeoutMs,
    signal: new LinkedAbortController(services.stop, io.outputEnded).signal,
  };
}
