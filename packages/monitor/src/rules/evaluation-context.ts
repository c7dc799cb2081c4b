/** The time of a poll, and the settings that the rules use. */
export interface EvaluationContext {
  readonly nowMs: number;
  readonly intervalMs: number;
  readonly lateAfterMs: number;
}

/** Returns the length of a trend step: six polls, which is a minute by default. */
export function trendStepMs({ intervalMs }: Pick<EvaluationContext, "intervalMs">): number {
  return 6 * intervalMs;
}
