import { Producer, type KafkaOptions, type ProducerRecord } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { clientSettings } from "../framework/client-properties.ts";
import { clientConfigFile, signalExitCode, reportFailures, runTool } from "../framework/tool.ts";
import { untilStopped } from "../../produce/until-stopped.ts";
import { connectCluster, type Services } from "../../services.ts";
import { checkFlags, propertiesOf } from "./check-flags.ts";
import { RecordSender } from "./record-sender.ts";
import { flags, type ToolOptions } from "./flags.ts";
import { lineReader } from "./line-reader.ts";
import { mergedProperties } from "./merged-properties.ts";
import { textLines } from "./text-lines.ts";

const description = "This tool helps to read data from standard input and publish it to Kafka.";
const tool = { flags, description, descriptionWithoutArguments: description };

/**
 * Apache Kafka's kafka-console-producer: sends one record per line of standard input. A failed
 * record is printed, and stops the tool only with --sync. Unlike in Kafka, the exit code is then 1.
 */
export function kafkaConsoleProducer(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(tool, { args, io }, (options) =>
    reportFailures(io, () => run(options, services, io)),
  );
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  checkFlags(options, io);
  const readerProperties = await propertiesOf(
    options,
    { files: ["reader-config"], inline: ["property", "reader-property"] },
    services,
  );
  const toRecord = lineReader(options.text("topic") ?? "", readerProperties);
  const settings = await producerSettings(options, services, io);
  const records = recordsOf(toRecord, services, io);
  const exitCode = await sendRecords(records, { options, settings, services, io });
  return signalExitCode(services) || exitCode;
}

async function producerSettings(
  options: ToolOptions,
  services: Services,
  io: Io,
): Promise<KafkaOptions> {
  const properties = await propertiesOf(
    options,
    {
      files: ["producer.config", "command-config"],
      inline: ["producer-property", "command-property"],
      defaultFile: clientConfigFile(undefined),
    },
    services,
  );

  const settings = clientSettings(mergedProperties(options, properties), "producer", io);
  if (settings.producer?.transactionalId !== undefined) {
    throw new Error(
      "transactional.id: this tool begins no transaction, and neither does Kafka's. Leave it out.",
    );
  }
  return settings;
}

interface ToolContext {
  readonly options: ToolOptions;
  readonly settings: KafkaOptions;
  readonly services: Services;
  readonly io: Io;
}

async function sendRecords(
  records: AsyncIterable<ProducerRecord>,
  { options, settings, services, io }: ToolContext,
): Promise<number> {
  const server = options.text("bootstrap-server") ?? "";
  const cluster = await connectCluster(services, server, settings);

  try {
    const producer = new Producer(cluster, settings.producer ?? {});
    const sender = new RecordSender(producer, settings.producer?.bufferMemory ?? Infinity, io);

    try {
      for await (const record of records) {
        await (options.has("sync") ? sender.sendAndWait(record) : sender.send(record));
      }
    } finally {
      // Closing flushes the records that preceded an invalid line.
      await producer.close();
    }
    return sender.hasFailed ? 1 : 0;
  } finally {
    cluster.close();
  }
}

/** Yields one record per input line, and prints a prompt if the input is a terminal. */
async function* recordsOf(
  toRecord: ReturnType<typeof lineReader>,
  services: Services,
  io: Io,
): AsyncGenerator<ProducerRecord> {
  const prompt = (): Promise<void> =>
    io.isInteractive ? io.write(Buffer.from(">")) : Promise.resolve();
  let lineNumber = 0;
  await prompt();
  for await (const lines of textLines(untilStopped(io.input, services.stop))) {
    for (const line of lines) {
      lineNumber += 1;
      yield toRecord(line, lineNumber);
      await prompt();
    }
  }
}
