import { Producer, type KafkaOptions, type ProducerOptions } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import { batchReport } from "./batch-report.ts";
import type { RecordEncoder } from "./encode-record.ts";
import { checkInputOptions, JsonInput, lineError } from "./json-input.ts";
import { lines, LongLineError, rawLines } from "./lines.ts";
import { schemasOf, type ProduceOptions } from "./produce-options.ts";
import { recordOfLine } from "./record-of-line.ts";
import { RecordSender } from "./record-sender.ts";
import { untilStopped } from "./until-stopped.ts";

/** Input lines arrive in bulk, so larger batches and a short linger improve throughput. */
const BATCH_BYTES = 65_536;
const LINGER_MS = 5;

/** The steps that a line passes through. */
interface Pipeline {
  readonly input: AsyncIterable<Uint8Array>;
  readonly stop: AbortSignal;
  /** Undefined if the input format is text. */
  readonly json: JsonInput | undefined;
  readonly encode: RecordEncoder | undefined;
  readonly sender: RecordSender;
}

/** Runs `produce`. Returns 0 if every line was written. */
export async function produce(
  options: ProduceOptions,
  services: Services,
  io: Io,
): Promise<number> {
  checkInputOptions(options);
  const input = options.file === undefined ? io.input : services.readFile(options.file);
  const progress = new Progress(io, services.runtime.clock, "Wrote");

  const failure = await withCluster(services, options, async (cluster, settings) => {
    const encode = await encoderFor(options, settings, io);
    const producer = new Producer(cluster, producerOptions(options, settings.producer));
    const sender = new RecordSender(producer, progress, io);
    const json = options.inputFormat === "json" ? new JsonInput(options, producer) : undefined;

    try {
      await sendLines(options, { input, stop: services.stop, json, encode, sender });
      // On a slow link, the end of a copy can take longer than `close` waits. Only a signal rejects.
      if (json !== undefined) await producer.flush({ signal: services.stop }).catch(() => {});
    } catch (error) {
      // Closing flushes the records that preceded an invalid line. One of them may also fail.
      await producer.close();
      if (sender.failure !== undefined) io.err(failureMessage(sender.failure, progress));
      throw error;
    }
    await producer.close();

    const report = options.report ? producer.report(options.topic) : undefined;
    if (report !== undefined) for (const line of batchReport(report)) io.out(line);
    return sender.failure;
  });

  progress.finish(options.topic);
  if (options.json) io.out(JSON.stringify(progress.totals(options.topic)));
  if (failure === undefined) return 0;

  io.err(failureMessage(failure, progress));
  return 1;
}

/** Sends lines until the input ends or a send fails. Throws for an invalid line. */
async function sendLines(
  options: ProduceOptions,
  { input, stop, json, encode, sender }: Pipeline,
): Promise<void> {
  const split = options.raw ? rawLines : lines;
  const recordOfText = recordOfLine(options);
  let lineNumber = 0;

  try {
    for await (const chunk of split(untilStopped(input, stop))) {
      // After an interruption, the last line may be incomplete.
      if (json !== undefined && stop.aborted) break;

      for (const line of chunk) {
        if (sender.isFull) await sender.waitForCapacity();
        if (sender.failure !== undefined) return;
        lineNumber += 1;

        const rawRecord = json ? await json.recordOf(line, lineNumber) : recordOfText(line);
        const record = rawRecord && encode ? await encode(rawRecord, lineNumber) : rawRecord;
        if (record !== undefined) sender.send(record, lineNumber);
      }
      if (sender.failure !== undefined) return;
    }
  } catch (error) {
    throw json !== undefined && error instanceof LongLineError
      ? lineError(lineNumber + 1, error)
      : error;
  }

  // An incomplete copy must not look like a complete one.
  if (json !== undefined && stop.aborted)
    throw lineError(lineNumber + 1, "The command was interrupted.");
}

function failureMessage(
  { error, lineNumber }: NonNullable<RecordSender["failure"]>,
  { records }: Progress,
): string {
  return (
    `${error.message} ${records} records were written.\n` +
    `Line ${lineNumber} is the first that failed. Later lines may have been written.`
  );
}

/** Loads the serdes only if an option needs them. */
async function encoderFor(
  options: ProduceOptions,
  settings: KafkaOptions,
  io: Io,
): Promise<RecordEncoder | undefined> {
  const { key, value } = schemasOf(options);
  if ((key ?? value) !== undefined)
    return (await import("./encode-record.ts")).recordEncoder(options, settings, io);
  if (options.strict) throw new Error("--strict requires --value-schema or --key-schema.");
  return undefined;
}

/** Returns the producer options. Flags override the --command-config file. */
function producerOptions(
  options: ProduceOptions,
  fileOptions: ProducerOptions = {},
): ProducerOptions {
  const acks = options.acks ?? fileOptions.acks;
  // Without idempotence, a retried request could overtake the next one, and reorder a copy.
  const mayReorder = String(acks) === "1" || fileOptions.enableIdempotence === false;
  const isSerial = options.inputFormat === "json" && mayReorder;

  return {
    ...(isSerial && { maxInFlightRequestsPerConnection: 1 }),
    ...fileOptions,
    acks,
    compressionType: options.compression ?? fileOptions.compressionType,
    batchSize: options.batchSize ?? fileOptions.batchSize ?? BATCH_BYTES,
    lingerMs: options.lingerMs ?? fileOptions.lingerMs ?? LINGER_MS,
    partitionerClass: options.partitioner ?? fileOptions.partitionerClass,
  };
}
