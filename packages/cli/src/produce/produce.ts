import {
  callbackSendOf,
  Producer,
  type KafkaOptions,
  type ProducerOptions,
  type ProducerRecord,
} from "@naru/client/tools";
import type { Clock, WarningOwner } from "@naru/runtime";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import { batchReport } from "./batch-report.ts";
import type { RecordEncoder } from "./encode-record.ts";
import { warnIfJsonRecord } from "./input-hints.ts";
import { checkInputOptions, interruptionError, JsonInput, jsonLines } from "./json-input.ts";
import { lines, rawLines } from "./lines.ts";
import { schemasOf, type ProduceOptions } from "./produce-options.ts";
import { recordOfLine } from "./record-of-line.ts";
import { RecordSender, type SendFailure } from "./record-sender.ts";
import { withoutTrailingBlankLines } from "./trailing-blank-lines.ts";
import { untilStopped } from "./until-stopped.ts";

/** Input lines arrive in bulk, so larger batches and a short linger improve throughput. */
const BATCH_BYTES = 65_536;
const LINGER_MS = 5;
/** An input that has delivered nothing for this long has no backlog. */
const IDLE_MS = 100;

/** The steps that a line passes through. */
interface Pipeline {
  /** Returns undefined for a line that is skipped. */
  readonly recordOf: (
    line: Uint8Array,
    lineNumber: number,
  ) => ProducerRecord | undefined | Promise<ProducerRecord | undefined>;
  readonly encode: RecordEncoder | undefined;
  readonly sender: RecordSender;
  readonly stop: AbortSignal;
  readonly clock: Clock;
  readonly isFile: boolean;
}

/** Runs `produce`. Returns 0 if every line was written. */
export async function produce(
  options: ProduceOptions,
  services: Services,
  io: Io,
): Promise<number> {
  checkInputOptions(options);
  const warnings = { logger: { warn: (line: string) => io.err(line) } };
  const recordOfText = textInput(options, warnings);
  const { stop } = services;
  const { clock } = services.runtime;
  const progress = new Progress(io, clock, "Wrote");

  const failure = await withCluster(services, options, async (cluster, settings) => {
    const encode = await encoderFor(options, settings);
    const producer = new Producer(cluster, producerOptions(options, settings.producer));
    const isCopy = options.inputFormat === "json";
    const send = callbackSendOf(producer);
    const sender = new RecordSender(producer, { send, progress, warnings, clock, stop, isCopy });
    const json = isCopy ? new JsonInput(options, producer) : undefined;
    const recordOf = json?.recordOf.bind(json) ?? recordOfText;

    let unsentLine: number | undefined;
    try {
      const pipeline = {
        recordOf,
        encode,
        sender,
        stop,
        clock,
        isFile: options.file !== undefined,
      };
      unsentLine = await sendLines(linesOf(options, services, io), pipeline);
      // On a slow link, a copy can take longer than `close` waits. Only the signal rejects this.
      if (isCopy) await producer.flush({ signal: stop }).catch(() => {});
    } catch (error) {
      // Closing flushes the records that preceded an invalid line. One of them may also fail.
      await producer.close();
      if (sender.failure === undefined) throw error;
      // The line after an interruption is not where to resume, because an earlier one has failed.
      if (stop.aborted) return failureMessage(sender.failure, progress);
      io.err(failureMessage(sender.failure, progress));
      throw error;
    }
    await producer.close();

    if (options.report) printReport(producer, options.topic, io);
    if (sender.failure !== undefined) return failureMessage(sender.failure, progress);
    return unsentLine === undefined ? undefined : interruptionError(unsentLine).message;
  });

  progress.finish(options.topic);
  if (options.json) io.out(JSON.stringify(progress.totals(options.topic)));
  if (failure === undefined) return 0;

  io.err(failure);
  return 1;
}

/** Converts text lines to records. Only the first line is checked for the wrong format. */
function textInput(options: ProduceOptions, warnings: WarningOwner): Pipeline["recordOf"] {
  const recordOf = recordOfLine(options);

  return (line, lineNumber) => {
    if (lineNumber === 1) warnIfJsonRecord(line, warnings);
    return recordOf(line);
  };
}

/**
 * Sends lines until the input ends or a send fails. Returns the next line's number if a signal has
 * left input unsent. Throws for an invalid line.
 */
async function sendLines(
  chunks: AsyncIterable<Uint8Array[]>,
  pipeline: Pipeline,
): Promise<number | undefined> {
  const { sender, stop, clock, isFile } = pipeline;
  let lineNumber = 1;
  let idleSinceMs = clock.monotonicMs();

  for await (const chunk of chunks) {
    // After a signal, the last line may be incomplete.
    if (stop.aborted) return lineNumber;

    await sendChunk(chunk, lineNumber, pipeline);
    if (sender.failure !== undefined) return undefined;
    lineNumber += chunk.length;
    idleSinceMs = clock.monotonicMs();
  }

  // Ctrl-C is the regular way to end typed input, or an endless pipe such as `tail -f`.
  const isIdle = !isFile && clock.monotonicMs() - idleSinceMs >= IDLE_MS;
  const isRegularEnd = isIdle && stop.reason === "SIGINT";
  return stop.aborted && !isRegularEnd ? lineNumber : undefined;
}

async function sendChunk(
  chunk: readonly Uint8Array[],
  firstLineNumber: number,
  { recordOf, encode, sender }: Pipeline,
): Promise<void> {
  let lineNumber = firstLineNumber;

  for (const line of chunk) {
    if (sender.isFull) await sender.waitForCapacity();
    if (sender.failure !== undefined) return;

    const converted = recordOf(line, lineNumber);
    const rawRecord = converted instanceof Promise ? await converted : converted;
    const record = rawRecord && encode ? await encode(rawRecord, lineNumber) : rawRecord;
    if (record !== undefined) sender.send(record, lineNumber);
    lineNumber += 1;
  }
}

function linesOf(options: ProduceOptions, services: Services, io: Io): AsyncIterable<Uint8Array[]> {
  const input = options.file === undefined ? io.input : services.readFile(options.file);
  if (options.inputFormat === "json") return jsonLines(input, services.stop, options.file);

  const chunks = untilStopped(input, services.stop);
  if (options.raw) return rawLines(chunks);

  const textLines = lines(chunks, options.file);
  // A key separator, a schema and a blank null marker each define what a blank line means.
  const hasOwnRule = (options.keySeparator ?? schemasOf(options).value) !== undefined;
  if (hasOwnRule || options.nullMarker?.trim() === "") return textLines;

  return withoutTrailingBlankLines(textLines, (count) => {
    io.err(
      `Skipped ${count === 1 ? "1 blank line" : `${count} blank lines`} at the end of the input. With --raw, every line is a record.`,
    );
  });
}

function printReport(producer: Producer, topic: string, io: Io): void {
  const report = producer.report(topic);
  if (report !== undefined) for (const line of batchReport(report)) io.out(line);
}

function failureMessage(
  { error, lineNumber, invalid }: SendFailure,
  { records }: Progress,
): string {
  return (
    `${error.message} ${records} records were written.\n` +
    `Line ${lineNumber} is the first that failed. Later lines may have been written.` +
    (invalid ? `\nLine ${invalid.lineNumber} was rejected: ${invalid.error.message}` : "")
  );
}

/** Loads the serdes only if an option needs them. */
async function encoderFor(
  options: ProduceOptions,
  settings: KafkaOptions,
): Promise<RecordEncoder | undefined> {
  const { key, value } = schemasOf(options);
  if ((key ?? value) !== undefined)
    return (await import("./encode-record.ts")).recordEncoder(options, settings);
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
