import { TimeoutError } from "@naru/protocol";
import { isMarkedRetriable, messageOf, waitAtMost, type Clock } from "@naru/runtime";

/** The delay between polls is this fraction of the time waited so far, within the limits below. */
const DELAY_FRACTION = 0.1;
const DELAY_MS_MIN = 2;
const DELAY_MS_MAX = 50;
const REASONS_MAX = 10;

interface PollOptions {
  readonly method: string;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Aborts when the brokers close. */
  readonly signal: AbortSignal;
}

/** Polls until `check` returns no reason to wait. The timeout error lists the last reasons. */
export async function poll(
  { method, clock, timeoutMs, signal }: PollOptions,
  check: () => Promise<readonly (string | undefined)[]>,
): Promise<void> {
  const startMs = clock.monotonicMs();
  const state = { reasons: ["The brokers did not respond."], isStopped: false };
  const loop = async (): Promise<void> => {
    while (!state.isStopped) {
      signal.throwIfAborted();
      const found = await check().catch(handleTransientError);
      state.reasons = found.filter((each) => each !== undefined);
      if (state.reasons.length === 0) return;
      const delayMs = (clock.monotonicMs() - startMs) * DELAY_FRACTION;
      await clock.after(Math.min(Math.max(delayMs, DELAY_MS_MIN), DELAY_MS_MAX));
    }
  };
  const handleTransientError = (error: unknown): readonly (string | undefined)[] => {
    signal.throwIfAborted();
    // A listed group can be deleted, or change its protocol, before it is described.
    const isGroupGone = (error as { code?: string } | null)?.code === "GROUP_ID_NOT_FOUND";
    if (isGroupGone || isMarkedRetriable(error)) return [messageOf(error)];
    throw error;
  };
  await waitAtMost(clock, timeoutMs, loop());
  state.isStopped = true;
  const { reasons } = state;
  if (reasons.length === 0) return;
  const truncationNote =
    reasons.length > REASONS_MAX ? [`(${reasons.length - REASONS_MAX} more)`] : [];
  const heading = `${method} timed out after ${timeoutMs} ms (timeoutMs).`;
  throw new TimeoutError([heading, ...reasons.slice(0, REASONS_MAX), ...truncationNote].join("\n"));
}
