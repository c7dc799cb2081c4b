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
export function housekeeping(
  parts: InstanceParts,
  local: LocalTasks | undefined,
  signal: AbortSignal,
): Promise<never>[] {
  const { settings, logger } = parts.host;
  const outages = new OutageLog(logger);

  const every = async (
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

  const watch = every(WATCH_INTERVAL_MS, "checking the topics", async () => {
    const before = local?.assignor.layout;
    await parts.layout.refresh();
    if (local?.assignor.layout !== before) local?.layoutChanged();
  });
  if (local === undefined) return [watch];

  return [
    watch,
    every(
      settings.repartitionPurgeIntervalMs,
      "purging repartition topics",
      purgeJob(parts, local, signal),
    ),
    every(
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
  let purged = "[]";
  return async () => {
    const done = local.running
      .flatMap(({ committedOffsets }) => committedOffsets)
      .filter(
        ({ topic, offset }) => offset > 0 && layout.internal.some(({ name }) => name === topic),
      )
      .map(({ topic, partition, offset }) => ({ topic, partition, beforeOffset: offset }));
    if (JSON.stringify(done) !== purged) await kafka.admin().deleteRecords(done, { signal });
    purged = JSON.stringify(done);
  };
}

function cleanupJob(
  { kafka, host, stateDirectory }: InstanceParts,
  local: LocalTasks,
): () => Promise<void> {
  const ownedMs = new Map<string, number>();
  return async () => {
    const nowMs = kafka.runtime.clock.monotonicMs();
    for (const id of stateDirectory.storedTasks()) {
      if (local.tasks.has(id) || !local.isSettled || !ownedMs.has(id)) ownedMs.set(id, nowMs);
      else if (nowMs >= ownedMs.get(id)! + host.settings.stateCleanupDelayMs)
        await stateDirectory.remove(id);
    }
  };
}
