import { TimeoutError } from "@naru/protocol";
import { LinkedAbortController, waitAtMost } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";

/** How long a leave request is retried if no other broker can take over as the coordinator. */
export const LEAVE_TIMEOUT_MS = 5_000;
/** Longer than a controller needs to fence a broker, and a successor needs to load its groups. */
const FAILOVER_TIMEOUT_MS = 15_000;
/** How long the request is still retried once the group has lost its coordinator. */
const SUCCESSOR_WAIT_MS = 4_000;
const CHECK_INTERVAL_MS = 1_000;

interface LeaveRequest<Response> {
  readonly send: (signal: AbortSignal) => Promise<Response>;
  /** Returns false if the group has lost its coordinator, and no successor has been found. */
  readonly hasCoordinator: () => boolean;
  readonly closeSignal: AbortSignal;
}

/**
 * Waits for a request that leaves a group, and aborts its retries at the timeout. It outlasts a
 * coordinator's failover, because the group would otherwise wait for the member's whole session.
 */
export async function awaitLeave<Response>(
  { runtime: { clock }, crossCheck }: Cluster,
  { send, hasCoordinator, closeSignal }: LeaveRequest<Response>,
): Promise<Response> {
  const startMs = clock.monotonicMs();
  const retries = new LinkedAbortController(closeSignal);
  const response = send(retries.signal).finally(() => retries.abort(null));
  let timeoutMs = LEAVE_TIMEOUT_MS;

  const extendIfElectionMayFollow = async (): Promise<void> => {
    if (!(await crossCheck.run()) || !hasCoordinator()) return;

    const extendedMs = Math.round(clock.monotonicMs() - startMs) + SUCCESSOR_WAIT_MS;
    timeoutMs = Math.min(Math.max(timeoutMs, extendedMs), FAILOVER_TIMEOUT_MS);
  };

  try {
    for (;;) {
      await waitAtMost(clock, CHECK_INTERVAL_MS, response);
      if (retries.signal.aborted) return await response;
      if (clock.monotonicMs() - startMs >= timeoutMs)
        throw new TimeoutError(`the coordinator did not confirm the leave within ${timeoutMs} ms.`);

      if (crossCheck.isPossible) void extendIfElectionMayFollow();
    }
  } finally {
    retries.abort(null);
    retries.unlink();
  }
}
