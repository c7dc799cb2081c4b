import type { Clock, Timer } from "./clock.ts";

/**
 * Schedules a timeout that fires only after pending socket reads. When a process resumes
 * after SIGSTOP or suspension, its timers would otherwise fire before queued heartbeats or
 * responses are read.
 */
export function scheduleExpiry(clock: Clock, delayMs: number, callback: () => void): Timer {
  let isCancelled = false;
  const timer = clock.schedule(delayMs, () => {
    clock.atEndOfTurn(() => {
      if (!isCancelled) callback();
    });
  });
  return {
    cancel() {
      isCancelled = true;
      timer.cancel();
    },
  };
}
