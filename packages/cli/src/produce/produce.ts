import {
  Producer,
  type KafkaOptions,
  type ProducerOptions,
  type ProducerRecord,
} from "@naru/client/tools";
import { deferred, type Deferred } from "@naru/runtime";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import { batchReport } from "./batch-report.ts";
import { lines, rawLines } from "./lines.ts";
import type { ProduceOptions } from "./produce-options.ts";
import { recordOfLine } from "./record-of-line.ts";
import { untilStopped } from "./until-stopped.ts";

/** Maximum number of records in flight. More would only be buffered in memory. */
const IN_FLIGHT_MAX = 50_000;
/** Input lines arrive in bulk, so larger batches and a short linger improve throughput. */
const BATCH_BYTES = 65_536;
const LINGER_MS = 5;

/** Runs `produce`. Returns 0 if every line was written. */
export async function produce(
  options: ProduceOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const input = options.file === undefined ? io.input : services.readFile(options.file);
  const progress = new Progress(io, services.runtime.clock, "Wrote");
  const split = options.raw ? rawLines : lines;
  const toRecord = recordOfLine(options);

  const failure = await withCluster(services, options, async (cluster, settings) => {
    const encode = await encoderFor(options, settings, io);
    let lineNumber = 0;
    const producer = new Producer(cluster, producerOptions(options, settings.producer));
    const sender = new RecordSender(producer, progress);

    try {
      for await (const chunk of split(untilStopped(input, services.stop))) {
        for (const line of chunk) {
          if (sender.inFlightCount >= IN_FLIGHT_MAX) await sender.waitForCapacity();
          if (sender.failure !== undefined) break;
          lineNumber += 1;
          const rawRecord = toRecord(line);
          const record = rawRecord && encode ? await encode(rawRecord, lineNumber) : rawRecord;
          if (record !== undefined) sender.send(record);
        }
        if (sender.failure !== undefined) break;
      }
    } finally {
      // Closing flushes the records that preceded an invalid line.
      await producer.close();
    }

    const report = options.report ? producer.report(options.topic) : undefined;
    if (report !== undefined) for (const line of batchReport(report)) io.out(line);
    return sender.failure;
  });

  progress.finish(options.topic);
  if (options.json) io.out(JSON.stringify(progress.totals(options.topic)));
  if (failure === undefined) return 0;

  io.err(`${failure.message} ${progress.records} records were written.`);
  return 1;
}

/** Loads the serdes only if an option needs them. */
async function encoderFor(options: ProduceOptions, settings: KafkaOptions, io: Io) {
  if ((options.schemaRegistry ?? options.valueSchema ?? options.keySchema) !== undefined)
    return (await import("./encode-record.ts")).recordEncoder(options, settings, io);
  if (options.strict) throw new Error("--strict requires --value-schema or --key-schema.");
  return undefined;
}

/** Returns the producer options. Flags override the --command-config file. */
function producerOptions(
  options: ProduceOptions,
  fileOptions: ProducerOptions = {},
): ProducerOptions {
  return {
    ...fileOptions,
    acks: options.acks ?? fileOptions.acks,
    compressionType: options.compression ?? fileOptions.compressionType,
    batchSize: options.batchSize ?? fileOptions.batchSize ?? BATCH_BYTES,
    lingerMs: options.lingerMs ?? fileOptions.lingerMs ?? LINGER_MS,
    partitionerClass: options.partitioner ?? fileOptions.partitionerClass,
  };
}

/** Tracks the records in flight and the first send failure. */
class RecordSender {
  readonly #producer: Producer;
  readonly #progress: Progress;
  #capacity: Deferred<void> | undefined;
  inFlightCount = 0;
  failure: Error | undefined;

  constructor(producer: Producer, progress: Progress) {
    this.#producer = producer;
    this.#progress = progress;
  }

  send(record: ProducerRecord): void {
    this.inFlightCount += 1;
    const bytes = (record.key?.length ?? 0) + (record.value?.length ?? 0);
    this.#producer.send(record).then(
      ({ partition }) => {
        this.#progress.count(partition, bytes);
        this.#onSettled();
      },
      (error: Error) => {
        this.failure ??= error;
        this.#onSettled();
      },
    );
  }

  /** Resolves when the number of records in flight has dropped to half of the maximum. */
  waitForCapacity(): Promise<void> {
    this.#capacity ??= deferred();
    return this.#capacity.promise;
  }

  #onSettled(): void {
    this.inFlightCount -= 1;
    if (this.#capacity === undefined || this.inFlightCount > IN_FLIGHT_MAX / 2) return;
    this.#capacity.resolve();
    this.#capacity = undefined;
  }
}
