/**
 * Decides when a running controller is restarted.
 *
 * A controller needs a restart if it hangs, or if its certificate was replaced. It is restarted
 * only if no majority depends on it:
 *
 *   - It is idle. No leader reports it in sync, and its metadata log does not grow.
 *   - Or the other voters are a majority, and it is this voter's turn.
 *
 * Turns keep nodes from deciding at the same moment. They follow the leader's clock, so the nodes'
 * own clocks need not agree. A controller that stops in one turn has exited before the next:
 *
 *   | voter 1: decide, stop | voter 2: decide, stop | voter 3: decide, stop | voter 1: ...
 *
 * Nothing protects against another voter that fails, or is stopped, during the restart.
 */
import type { QuorumView } from "../quorum-monitor.ts";

/** The time between SIGTERM and SIGKILL in a restart. */
export const RESTART_GRACE_MS = 5_000;
const DECISION_WINDOW_MS = 7_000;
const TURN_MS = 15_000;

const IDLE_MS = 30_000;
const STARTUP_MS = 120_000;
const DOUBLINGS_MAX = 5;

/** The observations of one controller process. */
export interface ControllerHealth {
  readonly nodeId: number;
  /** Whether the process has ever responded. */
  readonly hasStarted: boolean;
  /** For how long it has neither been in sync nor appended to its log. */
  readonly idleMs: number;
  /** For how long it has been idle and has not responded. */
  readonly unresponsiveMs: number;
  /** Each recent hang doubles the time limits, so that a slow machine gets to finish. */
  readonly recentHangCount: number;
  /** Whether valid key or trust stores have replaced the loaded ones. */
  readonly hasNewStores: boolean;
  readonly quorum: QuorumView | undefined;
  /** The other voters that have just accepted a connection with the new stores. */
  readonly reachableIds: readonly number[];
}

export type RestartStep =
  | { readonly action: "none" }
  | { readonly action: "restart"; readonly reason: "hang" | "certificate" }
  | { readonly action: "wait"; readonly reason: "majority" | "turn" };

/** Returns whether to restart the controller now. */
export function restartStep(health: ControllerHealth): RestartStep {
  const { nodeId, quorum, reachableIds } = health;
  const factor = 2 ** Math.min(health.recentHangCount, DOUBLINGS_MAX);
  const limitMs = factor * (health.hasStarted ? IDLE_MS : STARTUP_MS);

  if (health.unresponsiveMs >= limitMs) return { action: "restart", reason: "hang" };
  if (!health.hasNewStores) return { action: "none" };
  if (health.idleMs >= limitMs) return { action: "restart", reason: "certificate" };
  if (quorum === undefined) return { action: "wait", reason: "majority" };

  const remaining = quorum.voters.filter(
    (voter) => voter.nodeId !== nodeId && voter.isInSync && reachableIds.includes(voter.nodeId),
  );
  if (remaining.length * 2 <= quorum.voters.length) return { action: "wait", reason: "majority" };

  return isNextToRestart(nodeId, quorum)
    ? { action: "restart", reason: "certificate" }
    : { action: "wait", reason: "turn" };
}

function isNextToRestart(nodeId: number, quorum: QuorumView): boolean {
  const { voters, leaderTimeMs, ageMs, leaderTenureMs } = quorum;
  const index = voters.findIndex((voter) => voter.nodeId === nodeId);
  if (index < 0) return true;

  // A voter that had its turn by the previous leader's clock may still be stopping.
  if (leaderTenureMs < RESTART_GRACE_MS) return false;

  const turn = Math.floor(leaderTimeMs / TURN_MS) % voters.length;
  return turn === index && (leaderTimeMs % TURN_MS) + ageMs <= DECISION_WINDOW_MS;
}
