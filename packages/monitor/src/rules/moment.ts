/** The time of a look, and the settings that the rules go by. */
export interface Moment {
  readonly nowMs: number;
  readonly intervalMs: number;
  readonly lateAfterMs: number;
}

/** A step of the trend is six looks: a minute by default. */
export function trendStepMs({ intervalMs }: Pick<Moment, "intervalMs">): number {
  return 6 * intervalMs;
}
