/** The costs that are compared. Lower is better. */
export const COUNT_NAMES = [
  "handlerCalls",
  "requests",
  "fetchedPerByte",
  "reconnects",
  "elapsedMs",
] as const;
/** Maximum ratio of a count to its best baseline. */
const RATIO_MAX = 1.25;
/** An allowance is unneeded up to this ratio. The gap keeps borderline counts from flapping. */
const UNNEEDED_RATIO_MAX = 1.15;

/** The costs of one program. */
export type Counts = Readonly<Record<(typeof COUNT_NAMES)[number], number>>;

/** The result and the costs of one program on one release. */
export interface Measurement extends Counts {
  /** Why the result was incorrect. Absent for a correct result. */
  readonly failure?: string;
  /** A breakdown for diagnosis, which is not compared. */
  readonly requestsByApi?: string;
}

/** Higher limits for some counts. Each `reason` names the guarantee that needs the cost. */
export type Allowances = {
  readonly [Name in keyof Counts]?: { readonly max: number; readonly reason: string };
};

/** Returns a message for an incorrect result, each excessive count and each unneeded allowance. */
export function compare(
  current: Measurement,
  recorded: readonly Measurement[],
  allowances: Allowances = {},
): string[] {
  if (current.failure !== undefined) return [`The result is incorrect: ${current.failure}`];

  const baselines = recorded.filter(({ failure }) => failure === undefined);
  if (baselines.length === 0) {
    return ["No release has a correct run. Record one with `npm run counts -- --record COMMIT`."];
  }

  return COUNT_NAMES.flatMap((name) => {
    const best = Math.min(...baselines.map((baseline) => baseline[name]));
    const allowance = allowances[name];
    const found = `${name} is ${current[name]}`;

    if (allowance === undefined) {
      if (current[name] <= RATIO_MAX * best) return [];
      return [`${found}, over ${RATIO_MAX} times the baseline of ${best}.`];
    }
    if (current[name] <= UNNEEDED_RATIO_MAX * best) {
      return [`${found}, which needs no allowance. Remove the allowance.`];
    }
    if (current[name] <= allowance.max) return [];
    return [`${found}, over the allowance of ${allowance.max}. ${allowance.reason}`];
  });
}
