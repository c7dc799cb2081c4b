import type { Clock } from "@naru/runtime";
import { DeadLetter } from "../dead-letters/dead-letter.ts";
import type { Delivery, RawRecord } from "../delivery/delivery.ts";
import type { Process } from "../delivery/work-queue.ts";
import { attemptOf, dueMsOf, isForOtherGroup } from "./retry-headers.ts";

export interface CopiesOptions {
  readonly clock: Clock;
  readonly groupId: string;
  /** How long a record of this topic waits at most, counted from the copy's timestamp. */
  readonly delayMs: number;
  readonly process: Process;
}

/** Works on the copies in a retry topic: each when its time has come, as the try that it is. */
export function retriedCopies({ clock, groupId, delayMs, process }: CopiesOptions): Process {
  return (delivery, work) => {
    const { record } = delivery;
    if (isForOtherGroup(record, groupId)) return "done";
    // Timestamps are whole milliseconds, and the record may have failed at the end of its own.
    const waitMs = dueMs(record, delayMs) + 1 - clock.nowMs();
    if (waitMs > 0) return { retryAtMs: clock.monotonicMs() + waitMs };
    if (delivery.attempt === 0) {
      delivery.attempt = attemptOf(record) - 1;
      readFailure(delivery);
    }
    return process(delivery, work);
  };
}

/** Works on dead letters: a handler learns why each is one, and the tries are those of its own. */
export function deadLetterCopies(groupId: string, process: Process): Process {
  return (delivery, work) => {
    if (isForOtherGroup(delivery.record, groupId)) return "done";
    readFailure(delivery);
    return process(delivery, work);
  };
}

/** The header can be written by anybody, so it makes no record wait longer than its topic does. */
function dueMs(record: RawRecord, delayMs: number): number {
  return Math.min(dueMsOf(record) ?? 0, record.timestamp + delayMs);
}

function readFailure(delivery: Delivery): void {
  delivery.failure ??= new DeadLetter(delivery.record).failure;
}
