import { abortable, type Cluster, type KafkaOptions } from "@naru/client/tools";
import { waitAtMost } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { consumerFor } from "./consumers.ts";
import { findBlockedPartitions, blockedText } from "./open-transactions.ts";
import {
  readRecords,
  type RecordHandler,
  type StopConditions,
  type StopReason,
} from "./read-records.ts";
import { selectedPartitions } from "./starting-points.ts";

/** Extra time to join a group. The initial rebalance delay is three seconds by default. */
const JOIN_GRACE_MS = 10_000;
/** Maximum wait for a transaction that hides committed records. Streams commit every 3 s. */
const TRANSACTION_WAIT_MS = 5_000;
/** A read that ends sooner does not check for such transactions. */
const NOTE_DELAY_MS = 1_000;
/** Maximum wait for that check after --timeout, because a partition may be offline. */
const NOTE_WAIT_MS = 1_000;

interface ReadContext {
  readonly cluster: Cluster;
  readonly options: ConsumeOptions;
  readonly settings: KafkaOptions;
  readonly stop: AbortSignal;
  readonly io: Io;
}

/** Reads until a stop condition. Returns an error message if the output is incomplete. */
export async function readTopic(
  context: ReadContext,
  write: RecordHandler,
): Promise<string | undefined> {
  const { cluster, options, settings, stop, io } = context;
  const { topic, exitAtEnd } = options;
  const partitions = await selectedPartitions(cluster, options);
  if (typeof partitions === "string") return partitions;

  const isolationLevel = options.isolation ?? settings.consumer?.isolationLevel ?? "read_committed";
  const findBlocked = async (waitMs: number): Promise<string[]> => {
    if (isolationLevel !== "read_committed") return [];
    const search = { topic, partitions, waitMs, signal: stop };
    try {
      const found = await abortable({ signal: stop }, () => findBlockedPartitions(cluster, search));
      return found.map(blockedText);
    } catch (error) {
      if (stop.aborted) return [];
      throw error;
    }
  };
  const printed = new Set<string>();
  const printBlocked = async (waitMs: number): Promise<void> => {
    // This only explains a delay. The consumer reports its own errors.
    for (const note of await findBlocked(waitMs).catch(() => [])) {
      if (!printed.has(note)) io.err(note);
      printed.add(note);
    }
  };

  const conditions = stopConditionsOf(context);
  const waitMs = Math.min(TRANSACTION_WAIT_MS, conditions.idleMs);
  const blocked = exitAtEnd ? await findBlocked(waitMs) : [];
  const consumerSettings = { ...settings.consumer, isolationLevel };
  const consumer = await consumerFor(cluster, {
    options,
    partitions,
    settings: consumerSettings,
    io,
  });
  if (typeof consumer === "string") return consumer;

  const timer = exitAtEnd
    ? undefined
    : conditions.clock.schedule(NOTE_DELAY_MS, () => void printBlocked(waitMs));
  const reason = await readRecords(consumer, conditions, write).finally(() => {
    timer?.cancel();
    return consumer.close();
  });
  if (reason !== "idle") return problemOf(reason, blocked, context);

  await waitAtMost(conditions.clock, NOTE_WAIT_MS, printBlocked(0));
  return exitAtEnd
    ? "--timeout expired before the end offsets were reached. The output is incomplete."
    : undefined;
}

function stopConditionsOf({ cluster, options, stop, io }: ReadContext): StopConditions {
  const idleMs = options.timeout ?? Number.POSITIVE_INFINITY;
  return {
    clock: cluster.runtime.clock,
    countMax: options.maxMessages ?? Number.POSITIVE_INFINITY,
    idleMs,
    firstIdleMs: options.group === undefined ? idleMs : idleMs + JOIN_GRACE_MS,
    until: options.exitAtEnd ? "stable" : undefined,
    signals: [stop, io.outputEnded],
  };
}

function problemOf(
  reason: StopReason,
  blocked: readonly string[],
  { options, stop }: ReadContext,
): string | undefined {
  const isEndless = !options.exitAtEnd && options.maxMessages === undefined;
  if (reason === "signal" && stop.aborted && !isEndless)
    return "The command was interrupted. The output is incomplete.";
  if (reason === "end" && blocked.length > 0)
    return [...blocked, "The output is incomplete."].join("\n");
  return undefined;
}
