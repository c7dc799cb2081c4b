import type { Clock, Timer } from "@naru/runtime";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";

/** A call that runs this long after its timeout is unlikely to end, and would stall its group. */
export const HUNG_AFTER_MS = 30_000;
const CHECK_INTERVAL_MS = 1_000;

/** Calls `onHung` once the only calls of these workers are hung. Returns a function that stops. */
export function watchHungCalls(
  workers: readonly PartitionWorker[],
  clock: Clock,
  onHung: () => void,
): () => void {
  let timer: Timer | undefined;
  const check = (): void => {
    const latestMs = clock.monotonicMs() - HUNG_AFTER_MS;
    const busy = workers.filter(({ inProgress }) => inProgress > 0);
    const running = busy
      .flatMap((each) => [...each.unprocessed()])
      .filter((each) => each.isInProgress);
    if (running.length === 0) return;

    if (running.every(({ timedOutMs = Infinity }) => timedOutMs <= latestMs)) onHung();
    else timer = clock.schedule(CHECK_INTERVAL_MS, check);
  };

  check();
  return () => timer?.cancel();
}
