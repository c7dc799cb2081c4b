import { Hold, Reject } from "@naru/listener";
import { SimulatedRandom } from "@naru/runtime/simulated";
import {
  ConstraintError,
  hasDeadLetters,
  policyOf,
  stopsPartitions,
  TemporaryError,
  type Plan,
} from "./plan.ts";

const HOLD_DELAY_MS_MIN = 100;

/** A `Hold` with a delay, which uses no attempt. */
export class DelayedHold extends Hold {
  /** How long the record must wait. */
  readonly waitMs: number;

  constructor(delayMs: number) {
    super("not due", { delayMs });
    this.waitMs = Math.max(HOLD_DELAY_MS_MIN, delayMs);
  }
}

/** What a record does to one handler call. Without a duration, the handler is synchronous. */
export interface Effect {
  readonly durationMs?: number;
  readonly error?: Error;
}

/**
 * `callCount` counts the record's calls across all processes, including this one, so that a
 * rebalance does not restart a temporary failure. `size` is from 0 to 1.
 */
type Behaviour = (callCount: number, size: number) => Effect;

const firstCall =
  (effect: Effect): Behaviour =>
  (callCount) =>
    callCount === 1 ? effect : {};

const behaviours: Record<string, Behaviour> = {
  slow: (_, size) => ({ durationMs: 10 + size * 300 }),
  "very slow": (_, size) => ({ durationMs: 1_000 + size * 6_300 }),
  "fails three times": (callCount) => ({
    durationMs: 20,
    ...(callCount <= 3 && { error: new TemporaryError("not yet") }),
  }),
  "throws at once": firstCall({ error: new TemporaryError("at once") }),
  holds: firstCall({ durationMs: 0, error: new Hold("too early") }),
};

/** Behaviours of `hasHoldDelays`. Four holds are more than any limit of attempts. */
const holdBehaviours: Record<string, Behaviour> = {
  "holds for long": (callCount, size) =>
    callCount === 1 ? { error: new DelayedHold(Math.floor(size * 3_000)) } : {},
  "holds four times, fails and holds": (callCount, size) => {
    if (callCount === 5) return { error: new TemporaryError("between holds") };
    return callCount <= 6 ? { durationMs: 5, error: new DelayedHold(Math.floor(size * 300)) } : {};
  },
};

/** Behaviours that require `handlerTimeoutMs`. */
const timeoutBehaviours: Record<string, Behaviour> = {
  hangs: firstCall({ durationMs: Infinity }),
  "throws late": firstCall({ durationMs: 15_000, error: new TemporaryError("too late") }),
  "resolves late": firstCall({ durationMs: 15_000 }),
};

/** Bad records. The first needs a limit on attempts, and the second that or a dead-letter topic. */
const alwaysFails: Behaviour = () => ({ durationMs: 5, error: new ConstraintError("always") });
const rejects: Behaviour = () => ({ error: new Reject("never") });

/** The message of the error that stops a partition. An operator then resumes the partition. */
export const STOP_REASON = "needs an operator";
const stops: Behaviour = (callCount) => (callCount <= 2 ? { error: new Reject(STOP_REASON) } : {});

export interface RecordBehaviour {
  readonly effectOf: (callCount: number) => Effect;
  /** Whether its error makes a whole batch throw, instead of going to `batch.fail`. */
  readonly throwsBatch: boolean;
}

/** Picks a behaviour by seed and message, so that it is the same in every process. */
export function behaviourOf(message: string, seed: number, plan: Plan): RecordBehaviour {
  if (plan.hasScatteredBacklog) return { effectOf: () => ({}), throwsBatch: false };

  const random = new SimulatedRandom(`${seed}, message ${message}`);
  const possible = Object.values({
    ...behaviours,
    ...(plan.hasHoldDelays && holdBehaviours),
    ...(plan.handlerTimeoutMs !== undefined && timeoutBehaviours),
    ...(policyOf(plan).attempts < Infinity && { alwaysFails, rejects }),
    ...(hasDeadLetters(plan) && { rejects }),
    ...(stopsPartitions(plan) && { stops }),
  });

  const behaviour = random.next() < 0.25 ? possible[random.integer(possible.length)] : undefined;
  const size = random.next();
  return {
    effectOf: (callCount) => behaviour?.(callCount, size) ?? {},
    throwsBatch: random.next() < 0.5,
  };
}
