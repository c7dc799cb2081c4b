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
/** Maximum ratio of `oldBytesPerRecord` to its best baseline. */
const MEMORY_RATIO_MAX = 3;
/** A lower baseline is raised to this value, because a few bytes per record are noise. */
const MEMORY_BASELINE_BYTES_MIN = 30;
const NO_BASELINE =
  "No release has a correct run. Record one with `npm run counts -- --record COMMIT`.";

/** The costs of one program. */
export type Counts = Readonly<Record<(typeof COUNT_NAMES)[number], number>>;

/** The result and the costs of one program on one release. */
export interface Measurement extends Counts {
  /** Why the result was incorrect. Absent for a correct result. */
  readonly failure?: string;
  /** A breakdown for diagnosis, which is not compared. */
  readonly requestsByApi?: string;
}

/** The result of one memory program on one release. */
export interface MemoryMeasurement {
  /** Bytes per record that were promoted to V8's old generation or allocated in it. */
  readonly oldBytesPerRecord: number;
  /** Why the program did not finish. Absent if it finished. */
  readonly failure?: string;
}

/** Higher limits for some counts. Each `reason` names the guarantee that needs the cost. */
export type Allowances<Names extends string = keyof Counts> = {
  readonly [Name in Names]?: { readonly max: number; readonly reason: string };
};

/** Returns a message for an incorrect result, each excessive count and each unneeded allowance. */
export function compare(
  current: Measurement,
  recorded: readonly Measurement[],
  allowances: Allowances = {},
): string[] {
  if (current.failure !== undefined) return [`The result is incorrect: ${current.failure}`];

  const baselines = recorded.filter(({ failure }) => failure === undefined);
  if (baselines.length === 0) return [NO_BASELINE];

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

/** Returns a message if a memory program failed or exceeded its limit. */
export function compareMemory(
  { oldBytesPerRecord, failure }: MemoryMeasurement,
  recorded: readonly MemoryMeasurement[],
): string[] {
  if (failure !== undefined) return [`The program failed: ${failure}`];

  const baselines = recorded.filter((baseline) => baseline.failure === undefined);
  if (baselines.length === 0) return [NO_BASELINE];

  const best = Math.min(...baselines.map((baseline) => baseline.oldBytesPerRecord));
  const limit = MEMORY_RATIO_MAX * Math.max(best, MEMORY_BASELINE_BYTES_MIN);
  if (oldBytesPerRecord <= limit) return [];
  return [
    `oldBytesPerRecord is ${oldBytesPerRecord}, over the limit of ${limit}. The baseline is ${best}.`,
  ];
}
