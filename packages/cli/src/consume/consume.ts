import type { Cluster, ConsumerRecord, KafkaOptions } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { Progress } from "../progress.ts";
import { withCluster, type Services } from "../services.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { consumerFor } from "./consumers.ts";
import { jsonRecord } from "./json-record.ts";
import { blockedText, findBlockedPartitions, type BlockedPartition } from "./open-transactions.ts";
import { readRecords, type StopConditions } from "./read-records.ts";
import { recordFormat } from "./record-format.ts";
import { selectedPartitions } from "./starting-points.ts";

/** Extra time to join a group. The initial rebalance delay is three seconds by default. */
const JOIN_GRACE_MS = 10_000;
/** Maximum wait for a transaction that hides committed records. Streams commit every 3 s. */
const TRANSACTION_WAIT_MS = 5_000;
/** A read that ends sooner does not look for such transactions. */
const NOTE_DELAY_MS = 1_000;

/** Runs `consume`. Returns 1 if reading fails, or if the requested records were not all printed. */
export async function consume(
  options: ConsumeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const format = options.json ? jsonRecord : recordFormat(options.format, options.encoding);
  if (typeof format === "string") {
    io.err(format);
    return 1;
  }

  const { clock } = services.runtime;
  const progress = new Progress(io, clock, "Read");
  const write = async (records: readonly ConsumerRecord[]): Promise<number> => {
    for (const { partition, key, value } of records) {
      progress.count(partition, (key?.length ?? 0) + (value?.length ?? 0));
    }
    await io.write(Buffer.concat(records.map(format)));
    return io.outputEnded.aborted ? 0 : records.length;
  };

  const stopConditions = stopConditionsOf(options, services, io);
  const problem = await withCluster(services, options, async (cluster, settings) => {
    const decode =
      options.decode || options.schemaRegistry !== undefined
        ? await (
            await import("./decode-records.ts")
          ).recordDecoder(options.schemaRegistry, settings, io)
        : undefined;
    return read(
      { cluster, options, settings, stopConditions, stop: services.stop, io },
      decode ? (records) => decode(records).then(write) : write,
    );
  });

  if (problem !== undefined) {
    io.err(problem);
    return 1;
  }

  progress.finish(options.topic);
  return 0;
}

function stopConditionsOf(options: ConsumeOptions, services: Services, io: Io): StopConditions {
  const idleMs = options.timeout ?? Number.POSITIVE_INFINITY;
  return {
    clock: services.runtime.clock,
    countMax: options.maxMessages ?? Number.POSITIVE_INFINITY,
    idleMs,
    firstIdleMs: options.group === undefined ? idleMs : idleMs + JOIN_GRACE_MS,
    until: options.exitAtEnd ? "end" : undefined,
    signals: [services.stop, io.outputEnded],
  };
}

interface ReadContext {
  readonly cluster: Cluster;
  readonly options: ConsumeOptions;
  readonly settings: KafkaOptions;
  readonly stopConditions: StopConditions;
  readonly stop: AbortSignal;
  readonly io: Io;
}

/** Reads until a stop condition. Returns an error message if the output is incomplete. */
async function read(
  { cluster, options, settings, stopConditions, stop, io }: ReadContext,
  write: Parameters<typeof readRecords>[2],
): Promise<string | undefined> {
  const { topic, exitAtEnd, maxMessages } = options;
  const partitions = await selectedPartitions(cluster, options);
  if (typeof partitions === "string") return partitions;

  const isolationLevel = options.isolation ?? settings.consumer?.isolationLevel ?? "read_committed";
  const findBlocked = async (waitMs: number): Promise<BlockedPartition[]> =>
    isolationLevel === "read_committed"
      ? findBlockedPartitions(cluster, { topic, partitions, waitMs, signal: stop })
      : [];
  const notes = new Set<string>();
  const noteBlocked = async (waitMs: number): Promise<void> => {
    // This only explains a delay, and the consumer reports its own errors.
    for (const note of (await findBlocked(waitMs).catch(() => [])).map(blockedText)) {
      if (!notes.has(note)) io.err(note);
      notes.add(note);
    }
  };

  const waitMs = Math.min(TRANSACTION_WAIT_MS, stopConditions.idleMs);
  const blocked = exitAtEnd ? await findBlocked(waitMs) : [];
  const consumerSettings = { ...settings.consumer, isolationLevel };
  const consumer = await consumerFor(cluster, {
    options,
    partitions,
    settings: consumerSettings,
    io,
  });
  if (typeof consumer === "string") return consumer;

  const { clock } = stopConditions;
  const timer = exitAtEnd
    ? undefined
    : clock.schedule(NOTE_DELAY_MS, () => void noteBlocked(waitMs));
  const reason = await readRecords(consumer, stopConditions, write).finally(() => {
    timer?.cancel();
    return consumer.close();
  });

  if (reason === "signal" && stop.aborted && (exitAtEnd || maxMessages !== undefined))
    return "The command was interrupted. The output is incomplete.";
  if (reason === "end" && blocked.length > 0)
    return [...blocked.map(blockedText), "The output is incomplete."].join("\n");
  if (reason === "idle") await noteBlocked(0);
  if (reason === "idle" && exitAtEnd)
    io.err("--timeout expired before the end offsets were reached.");
  return undefined;
}
