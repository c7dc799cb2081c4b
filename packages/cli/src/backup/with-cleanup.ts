import { exitOnSignal } from "../stop-signal.ts";

/** Registers a synchronous step. Steps run in reverse order. */
export type Cleanup = (step: () => void) => void;

/**
 * Runs `work` and then its cleanup steps, also if the process exits. A signal exits at once,
 * because the work may be blocked on a pipe.
 */
export async function withCleanup<Result>(
  stop: AbortSignal,
  work: (cleanup: Cleanup) => Promise<Result>,
): Promise<Result> {
  const steps: (() => void)[] = [];
  const cleanUp = (): void => {
    for (const step of steps.splice(0).toReversed()) step();
  };
  const exit = (): void => exitOnSignal(stop.reason);
  const exitOnHangup = (): void => process.exit(129);

  if (stop.aborted) exit();
  stop.addEventListener("abort", exit);
  process.on("exit", cleanUp).on("SIGHUP", exitOnHangup);
  try {
    return await work((step) => void steps.push(step));
  } finally {
    stop.removeEventListener("abort", exit);
    process.off("exit", cleanUp).off("SIGHUP", exitOnHangup);
    cleanUp();
  }
}
