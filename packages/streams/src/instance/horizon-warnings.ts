import { QUIET_WAIT_MS } from "../task/task-horizons.ts";
import { partitionName } from "./group-tasks.ts";
import type { Progress } from "./input-progress.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { RunningTask } from "./running-task.ts";

/** Longer than the default session timeout, after which a dead instance's tasks move. */
const STALL_MS = 60_000;

interface Wait {
  readonly partition: string;
  readonly position: string;
  readonly details: string;
}

/** Logs the partitions that hold back a horizon without making progress. */
export class HorizonWarnings {
  readonly #parts: InstanceParts;
  /** The position at which each task was last found waiting, and since when. */
  readonly #waits = new WeakMap<RunningTask, { position: string; sinceMs: number }>();
  /** What was last logged about each partition, so that each stall is logged once. */
  readonly #logged = new Map<string, string>();

  constructor(parts: InstanceParts) {
    this.#parts = parts;
  }

  check(tasks: readonly RunningTask[]): void {
    const nowMs = this.#parts.kafka.runtime.clock.monotonicMs();
    for (const task of tasks) {
      if (task.horizons.roundDueInMs > 0 || task.horizons.delayMs === undefined) continue;

      const wait = describeWait(task.horizons.progress);
      const last = this.#waits.get(task);
      const sinceMs = last?.position === wait.position ? last.sinceMs : nowMs;
      this.#waits.set(task, { position: wait.position, sinceMs });
      if (nowMs < sinceMs + STALL_MS || this.#logged.get(wait.partition) === wait.details) continue;

      this.#logged.set(wait.partition, wait.details);
      this.#parts.host.logger.warn(
        `streams: stream time is waiting for ${wait.partition}. ${wait.details}`,
      );
    }
  }
}

/** `position` changes whenever the partition makes progress. */
function describeWait({ time, releasedTo, slowest, holder }: Progress): Wait {
  if (holder?.isQuiet === true) {
    return {
      partition: partitionName(holder),
      position: `held ${releasedTo}`,
      details:
        "Its task holds a result of suppress or of a join until a later record arrives there. " +
        `The wait ends after ${QUIET_WAIT_MS / 60_000} minutes.`,
    };
  }

  return {
    partition: partitionName(slowest),
    position: `${time} ${partitionName(slowest)} ${slowest.offset}`,
    details:
      `It has stayed at offset ${slowest.offset} for ${STALL_MS / 1_000} s. Check that its task ` +
      "is running, that it has a leader, and that no open transaction blocks it.",
  };
}
