import { combineGoals, settingText } from "../goals/combine-goals.ts";
import type { Goal, GoalSetting } from "../goals/goal-settings.ts";
import {
  everyGoalSetting,
  layeredSettings,
  type Setting,
  type Settings,
} from "../goals/settings.ts";

/** One column of a comparison. */
export interface Candidate {
  readonly name: string;
  readonly settings: Settings;
  /** For a goal with one setting reverted: the goal's name and the reverted setting. */
  readonly without?: {
    readonly goal: string;
    readonly setting: Setting;
    readonly baselineValue: string;
  };
}

/** The candidates of a comparison, baseline first. */
export interface Lineup {
  readonly contestants: readonly Candidate[];
  /** Settings that are not applied, each with the reason. */
  readonly notMeasured: readonly string[];
  readonly contradictions: readonly string[];
  /** The key of a sweep. All candidates after the baseline are values of this key. */
  readonly sweptKey?: string;
}

export interface Baseline {
  readonly name: string;
  /** The settings that differ from Kafka's defaults. */
  readonly changes: readonly Setting[];
  /** Returns why a broker setting cannot take effect on this cluster, or undefined if it can. */
  readonly brokerObstacle: (key: string) => string | undefined;
}

/**
 * Returns the baseline and each list of goals. With `why`, adds each goal with each of its changes
 * reverted.
 */
export function goalLineup(
  baseline: Baseline,
  goalLists: readonly (readonly Goal[])[],
  { why }: { readonly why: boolean },
): Lineup {
  const { baselineCandidate, settingsWith } = baselineOf(baseline);
  const combined = goalLists.map((order) => ({ name: order.join(","), ...combineGoals(order) }));
  const { consumer } = baselineCandidate.settings;

  const skipReasonOf = (setting: Setting & Partial<GoalSetting>): string | undefined => {
    if (setting.key === "session.timeout.ms" && consumer["group.protocol"] === "consumer") {
      return "a client cannot set it with group.protocol=consumer";
    }
    const condition =
      setting.when === undefined ? undefined : `it is advised only if ${setting.when}`;
    return unsupportedReason(setting, baseline) ?? condition;
  };

  const applied = combined.map(({ name, settings }) => {
    return { name, changes: settings.filter((setting) => skipReasonOf(setting) === undefined) };
  });

  const revertedCandidates = applied.flatMap(({ name, changes }) =>
    changes.flatMap((setting): Candidate[] => {
      const baselineValue =
        baselineCandidate.settings[setting.scope][setting.key] ?? setting.default;
      if (baselineValue === String(setting.value)) return [];
      // Applies the baseline's value last, so that settings that depend on it are reverted too.
      const settings = settingsWith(changes, [{ ...setting, value: baselineValue }]);
      return [
        {
          name: `${name} without ${setting.key}`,
          settings,
          without: { goal: name, setting, baselineValue },
        },
      ];
    }),
  );

  return {
    contestants: [
      baselineCandidate,
      ...applied.map(({ name, changes }) => ({ name, settings: settingsWith(changes) })),
      ...(why ? revertedCandidates : []),
    ],
    notMeasured: skipReasonLines(
      [...baseline.changes, ...combined.flatMap(({ settings }) => settings)],
      skipReasonOf,
    ),
    contradictions: combined.flatMap(({ contradictions }) => contradictions),
  };
}

/** Returns the baseline and one candidate per value of a key. Throws if they cannot differ. */
export function sweepLineup(baseline: Baseline, values: readonly (readonly Setting[])[]): Lineup {
  const { baselineCandidate, settingsWith } = baselineOf(baseline);
  const swept = values[0]![0]!;
  const reason = unsupportedReason(swept, baseline);
  if (reason !== undefined) throw new Error(`${swept.key} cannot be measured: ${reason}.`);
  return {
    contestants: [
      baselineCandidate,
      ...values.map((changes) => ({
        name: settingText(changes[0]!),
        settings: settingsWith(changes),
      })),
    ],
    notMeasured: skipReasonLines(baseline.changes, (setting) =>
      unsupportedReason(setting, baseline),
    ),
    contradictions: [],
    sweptKey: swept.key,
  };
}

function baselineOf(baseline: Baseline) {
  const changes = baseline.changes.filter(
    (setting) => unsupportedReason(setting, baseline) === undefined,
  );
  const settingsWith = (...layers: (readonly Setting[])[]): Settings =>
    layeredSettings(changes, ...layers);
  return { baselineCandidate: { name: baseline.name, settings: settingsWith() }, settingsWith };
}

function unsupportedReason(
  { scope, key }: Setting,
  { brokerObstacle }: Baseline,
): string | undefined {
  const row = everyGoalSetting.find((each) => each.scope === scope && each.key === key);
  return row?.notMeasured ?? (scope === "broker" ? brokerObstacle(key) : undefined);
}

function skipReasonLines(
  settings: readonly Setting[],
  skipReasonOf: (setting: Setting) => string | undefined,
): string[] {
  const lines = settings.flatMap((setting) => {
    const reason = skipReasonOf(setting);
    return reason === undefined ? [] : `${setting.key} (${setting.scope}): ${reason}`;
  });
  return [...new Set(lines)];
}
