import type { AlertLimits } from "../alert-limits.ts";
import type { LagFigures } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import type { Position } from "../state/position.ts";

/** A group whose health is known, and whose cause is to be found. */
export interface DiagnosisContext {
  readonly group: GroupState;
  readonly figures: LagFigures;
  /** The positions that the caller may see. */
  readonly visible: readonly Position[];
  /** The visible positions that determine the group's health. */
  readonly positions: readonly Position[];
  readonly worst: Position | undefined;
  readonly nowMs: number;
}

/** The time of a poll, and the settings that the rules use. */
export interface EvaluationContext {
  readonly nowMs: number;
  readonly intervalMs: number;
  readonly lateAfterMs: number;
  readonly isFirstPoll?: boolean;
}

/** The context of a poll, with the limits from which each group gets its own. */
export interface GroupContext extends EvaluationContext {
  readonly alertLimits: AlertLimits;
}

/** Returns the length of a trend step: six polls, which is a minute by default. */
export function trendStepMs({ intervalMs }: Pick<EvaluationContext, "intervalMs">): number {
  return 6 * intervalMs;
}
