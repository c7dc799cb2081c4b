import { goals, type Goal } from "../goals/goal-settings.ts";
import { byScope, everyGoalSetting, listSettings } from "../goals/settings.ts";
import { conflictRules, startupRules } from "./conflict-rules.ts";
import { effectiveValues, valueOf, type EffectiveValues } from "./effective-values.ts";
import { fileKinds, type FileKind } from "./file-kinds.ts";
import type { Configuration, ResolvedEntry } from "./read-settings.ts";
import { minIsrRules, riskRules } from "./risk-rules.ts";
import { IDEMPOTENCE, type Rule } from "./rule.ts";
import { tradeOff, type ReviewedSetting } from "./trade-offs.ts";

/** A consequence of a file's settings. */
export interface Finding {
  /** The settings that cause it, such as `acks=1`. */
  readonly evidence: string;
  readonly effect: string;
  readonly fix: string;
}

/** The risks and trade-offs of a configuration file. */
export interface Review {
  readonly kind: FileKind;
  readonly risks: readonly (Finding & { readonly goal: Goal })[];
  /** The goals without a risk that the most non-default settings serve. */
  readonly tunedFor: readonly Goal[];
  readonly settings: readonly ReviewedSetting[];
  /** One message for each combination of conflicting settings. */
  readonly conflicts: readonly string[];
  /** The keys that no rule examined, as they are written in the file. */
  readonly skippedKeys: readonly string[];
  readonly notes: readonly string[];
}

const rules = [...startupRules, ...riskRules, ...conflictRules];

/** Applies the rules and the goal table to a file. */
export function reviewSettings(file: Configuration): Review {
  const { kind, entries, notes, unreadableKeys } = file;
  const values = effectiveValues(file);
  const check = (rule: Rule): Finding[] => findingsOf(rule, values, kind);
  const failures = startupRules.flatMap(check);
  const risks = [
    ...failures.map((finding) => ({ ...finding, goal: "availability" as const })),
    ...riskRules.flatMap((rule) => check(rule).map((finding) => ({ ...finding, goal: rule.goal }))),
  ];

  const origin = values.get(IDEMPOTENCE)?.origin;
  const conflicts = [
    ...(origin?.startsWith("implied") ? [`${IDEMPOTENCE}=false is ${origin}.`] : []),
    ...[...failures, ...minIsrRules.flatMap(check), ...conflictRules.flatMap(check)].map(
      ({ evidence, effect, fix }) => `${evidence}: ${effect} ${fix}`,
    ),
  ];

  const readable = entries.filter(({ key }) => !unreadableKeys.includes(key));
  const settings = listSettings(byScope(readable.flatMap((entry) => entry.settings))).map(
    (setting) => tradeOff(setting, fileKinds[kind].defaults),
  );
  const tunedFor = bestServedGoals(settings).filter(
    (goal) => failures.length === 0 && !risks.some((risk) => risk.goal === goal),
  );
  const skipped = entries.filter((entry) => !isReviewed(entry, file)).map(({ name }) => name);
  return { kind, risks, tunedFor, settings, conflicts, skippedKeys: [...new Set(skipped)], notes };
}

function findingsOf(rule: Rule, values: EffectiveValues, kind: FileKind): Finding[] {
  const { keys, explicit = [], kinds = [kind], effect, fix } = rule;
  if (!kinds.includes(kind) || !keys.every((key) => values.has(key))) return [];
  if (explicit.some((key) => values.get(key)!.origin === "default")) return [];
  if (!rule.applies(...keys.map((key) => values.get(key)!.value))) return [];

  const texts = keys.map((key) => {
    const { value, origin } = values.get(key)!;
    return `${key}=${value}${origin === undefined ? "" : ` (${origin})`}`;
  });
  return [{ evidence: texts.join(", "), effect, fix }];
}

function bestServedGoals(settings: readonly ReviewedSetting[]): Goal[] {
  const scoreOf = (goal: Goal): number =>
    settings.filter(({ serves, isDefault }) => !isDefault && serves.includes(goal)).length;
  const best = Math.max(1, ...goals.map(scoreOf));
  return goals.filter((goal) => scoreOf(goal) === best);
}

function isReviewed(entry: ResolvedEntry, file: Configuration): boolean {
  if (valueOf(entry, file) === "") return false;
  return (
    rules.some(
      ({ keys, kinds }) => keys.includes(entry.key) && (kinds?.includes(file.kind) ?? true),
    ) ||
    entry.settings.some(({ scope, key }) =>
      everyGoalSetting.some((row) => row.scope === scope && row.key === key),
    )
  );
}
