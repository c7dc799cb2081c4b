import { QUIET_WAIT_MS } from "../task/holds.ts";
import { partitionName } from "./group-tasks.ts";
import type { InstanceParts } from "./instance-parts.ts";
import type { RunningTask } from "./running-task.ts";

/** Longer than the default session timeout, after which a dead instance's tasks move. */
const STALL_MS = 60_000;

interface Wait {
  readonly partition: string;
  /** Changes whenever the partition makes progress. */
  readonly position: string;
  readonly details: string;
}

/** Logs what holds back a horizon or a join without making progress. */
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
    for (const task of tasks) {
      const isHeldBack = task.horizons.roundDueInMs <= 0 && task.horizons.delayMs !== undefined;
      if (isHeldBack || task.tableWait.awaited !== undefined) this.#checkStall(task);
    }
  }

  #checkStall(task: RunningTask): void {
    const { kafka, host } = this.#parts;
    const nowMs = kafka.runtime.clock.monotonicMs();
    const wait = describeWait(task);
    const last = this.#waits.get(task);
    const sinceMs = last?.position === wait.position ? last.sinceMs : nowMs;
    this.#waits.set(task, { position: wait.position, sinceMs });

    if (nowMs < sinceMs + host.settings.commitIntervalMs + STALL_MS) return;
    if (this.#logged.get(wait.partition) === wait.details) return;
    this.#logged.set(wait.partition, wait.details);
    const subject = task.tableWait.awaited === undefined ? "stream time" : "a join with a table";
    host.logger.warn(`streams: ${subject} is waiting for ${wait.partition}. ${wait.details}`);
  }
}

function describeWait({ horizons, tableWait }: RunningTask): Wait {
  const { holdCause, progress } = horizons;
  const { awaited } = tableWait;
  if (awaited === undefined && holdCause?.isOverdue === true) {
    const partition = partitionName(horizons.limitingPartition);
    return {
      partition,
      position: `${partition} holds ${holdCause.hold.from}`,
      details:
        "Its task holds a result of suppress or of a join until a later record arrives there. " +
        `The wait ends when other input has continued for ${QUIET_WAIT_MS / 60_000} minutes.`,
    };
  }

  const { time, slowest } = awaited ?? progress;
  return {
    partition: partitionName(slowest),
    position: `${time} ${partitionName(slowest)} ${slowest.offset}`,
    details:
      `It has stayed at offset ${slowest.offset} for over a minute. Check that its task is ` +
      "running, that it has a leader, and that no open transaction blocks it.",
  };
}
