import { Hold, Reject } from "@naru/listener";
import type { Clock } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";

export interface BehaviourOptions {
  readonly seed: number;
  readonly attempts: number | undefined;
  readonly handlerTimeoutMs: number | undefined;
}

/**
 * A handler behaviour: it returns immediately, later or never, or throws. `calls` counts the calls
 * for the record across all processes, including this one, so that a rebalance does not restart a
 * temporary failure.
 */
type Behaviour = (
  clock: Clock,
  record: { readonly offset: number; readonly calls: number },
) => unknown;

const behaviours = {
  quick: () => undefined,
  slow: (clock, { offset }) => clock.after(10 + (offset % 10) * 30),
  "very slow": (clock, { offset }) => clock.after(1_000 + (offset % 10) * 700),
  "fails twice": async (clock, { calls }) => {
    await clock.after(20);
    if (calls < 3) throw new Error("not yet");
  },
  "throws at once": (_, { calls }) => {
    if (calls === 1) throw new Error("at once");
  },
  holds: async (_, { calls }) => {
    if (calls === 1) throw new Hold("too early");
  },
} satisfies Record<string, Behaviour>;

/** Behaviours that require `handlerTimeoutMs`. */
const timeoutBehaviours = {
  hangs: (_, { calls }) => (calls === 1 ? new Promise(() => {}) : undefined),
  "throws late": async (clock, { calls }) => {
    if (calls > 1) return;
    await clock.after(15_000);
    throw new Error("too late");
  },
  "resolves late": (clock, { calls }) => (calls === 1 ? clock.after(15_000) : undefined),
} satisfies Record<string, Behaviour>;

/** Permanent failures, which require a limit on attempts. */
const permanentFailures = {
  "always fails": async (clock) => {
    await clock.after(5);
    throw new Error("always");
  },
  rejects: () => {
    throw new Reject("never");
  },
} satisfies Record<string, Behaviour>;

/** Picks a behaviour by seed and message, so that it is the same in every process. */
export function behaviourOf(message: string, options: BehaviourOptions): Behaviour {
  const random = new SimulatedRandom(`${options.seed}, message ${message}`);
  if (random.next() < 0.5) return behaviours.quick;
  const possible: Behaviour[] = Object.values(behaviours);
  if (options.handlerTimeoutMs !== undefined) possible.push(...Object.values(timeoutBehaviours));
  if (options.attempts !== undefined) possible.push(...Object.values(permanentFailures));
  return possible[random.integer(possible.length)]!;
}
