import type { Clock, Timer } from "./clock.ts";

/**
 * A timer for the end of a peer's session. It fires after the sockets were read: in a process that
 * was stopped (SIGSTOP, a suspended machine) all timers are due before the heartbeats that wait.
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
