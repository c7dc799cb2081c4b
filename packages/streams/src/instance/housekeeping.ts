import { OutageLog } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";
import { isStreamsError } from "../streams-error.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { LocalTasks } from "./local-tasks.ts";

const WATCH_INTERVAL_MS = 15_000;
const INTERVAL_MS_MIN = 100;

/**
 * Starts the periodic background jobs. Each promise rejects when the signal aborts, or with a
 * StreamsError.
 */
export function startHousekeeping(
  parts: InstanceParts,
  local: LocalTasks | undefined,
  signal: AbortSignal,
): Promise<never>[] {
  const { settings, logger } = parts.host;
  const outages = new OutageLog(logger);

  const runPeriodically = async (
    intervalMs: number,
    name: string,
    job: () => Promise<void>,
  ): Promise<never> => {
    const subject = `streams: ${name}`;
    for (let lastError: unknown; ;) {
      await parts.kafka.runtime.clock.after(Math.max(intervalMs, INTERVAL_MS_MIN), signal);
      try {
        await job();
        outages.recovered(subject);
        lastError = undefined;
      } catch (error) {
        signal.throwIfAborted();
        // Fail only on the second error in a row, because a restarted broker may not know a topic
        // yet.
        if (isStreamsError(lastError) && isStreamsError(error)) throw error;
        outages.failed(subject, `${subject} failed and will be retried. ${messageOf(error)}`);
        lastError = error;
      }
    }
  };

  const topicWatcher = runPeriodically(WATCH_INTERVAL_MS, "checking the topics", async () => {
    const previousLayout = local?.assignor.layout;
    await parts.layout.refresh();
    if (local?.assignor.layout !== previousLayout) local?.onLayoutChanged();
  });
  if (local === undefined) return [topicWatcher];

  return [
    topicWatcher,
    runPeriodically(
      settings.repartitionPurgeIntervalMs,
      "purging repartition topics",
      purgeJob(parts, local, signal),
    ),
    runPeriodically(
      settings.stateCleanupDelayMs / 10,
      "deleting the files of moved tasks",
      cleanupJob(parts, local),
    ),
  ];
}

function purgeJob(
  { kafka, layout }: InstanceParts,
  local: LocalTasks,
  signal: AbortSignal,
): () => Promise<void> {
  let lastPurgedJson = "[]";
  return async () => {
    const purgeOffsets = local.running
      .flatMap(({ committedOffsets }) => committedOffsets)
      .filter(
        ({ topic, offset }) => offset > 0 && layout.internal.some(({ name }) => name === topic),
      )
      .map(({ topic, partition, offset }) => ({ topic, partition, beforeOffset: offset }));
    if (JSON.stringify(purgeOffsets) !== lastPurgedJson)
      await kafka.admin().deleteRecords(purgeOffsets, { signal });
    lastPurgedJson = JSON.stringify(purgeOffsets);
  };
}

function cleanupJob(
  { kafka, host, stateDirectory }: InstanceParts,
  local: LocalTasks,
): () => Promise<void> {
  const lastOwnedMs = new Map<string, number>();
  return async () => {
    const nowMs = kafka.runtime.clock.monotonicMs();
    for (const id of stateDirectory.storedTasks()) {
      if (local.tasks.has(id) || !local.isSettled || !lastOwnedMs.has(id))
        lastOwnedMs.set(id, nowMs);
      else if (nowMs >= lastOwnedMs.get(id)! + host.settings.stateCleanupDelayMs)
        await stateDirectory.remove(id);
    }
  };
}
