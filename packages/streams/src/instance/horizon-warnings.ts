import { QUIET_WAIT_MS } from "../task/task-horizons.ts";
import { partitionName } from "./group-tasks.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { RunningTask } from "./running-task.ts";

/** Longer than the default session timeout, after which a dead instance's tasks move. */
export const STALL_MS = 60_000;

/** Logs the partitions that hold back a horizon without making progress. */
export class HorizonWarnings {
  readonly #parts: InstanceParts;
  /** The position at which each task was last found waiting, and since when. */
  readonly #waits = new WeakMap<RunningTask, { position: string; sinceMs: number }>();
  /** What was last logged about each partition, so that each stall is logged once. */
  readonly #logged = new Map<string, number | "quiet">();

  constructor(parts: InstanceParts) {
    this.#parts = parts;
  }

  check(tasks: readonly RunningTask[]): void {
    const nowMs = this.#parts.kafka.runtime.clock.monotonicMs();
    for (const task of tasks) {
      if (task.horizons.roundDueInMs > 0 || task.horizons.delayMs === undefined) continue;

      const { time, slowest, holder } = task.horizons.progress;
      const position = `${time} ${partitionName(slowest)} ${slowest.offset}`;
      const last = this.#waits.get(task);
      const sinceMs = last?.position === position ? last.sinceMs : nowMs;
      this.#waits.set(task, { position, sinceMs });

      if (nowMs >= sinceMs + STALL_MS) {
        this.#warn(
          partitionName(slowest),
          slowest.offset,
          `It has stayed at offset ${slowest.offset} for ${STALL_MS / 1_000} s. Check that ` +
            "its task is running, that it has a leader, and that no open transaction blocks it.",
        );
      } else if (holder?.isQuiet === true) {
        this.#warn(
          partitionName(holder),
          "quiet",
          "Its task holds a result of suppress or of a join until a later record arrives there. " +
            `The wait ends after ${QUIET_WAIT_MS / 60_000} minutes.`,
        );
      }
    }
  }

  #warn(partition: string, cause: number | "quiet", details: string): void {
    if (this.#logged.get(partition) === cause) return;

    this.#logged.set(partition, cause);
    this.#parts.host.logger.warn(`streams: stream time is waiting for ${partition}. ${details}`);
  }
}
