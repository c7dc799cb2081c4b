import { goals, goalSettings, type Goal, type GoalSetting } from "../goals/goal-settings.ts";
import type { Setting } from "../goals/settings.ts";
import type { Values } from "./file-kinds.ts";

/** A setting, with its effect on the goals compared with its default. */
export interface ReviewedSetting extends Setting {
  /** False also if the review does not know the default. */
  readonly isDefault: boolean;
  readonly serves: readonly Goal[];
  readonly costs: readonly Goal[];
}

/** Looks up a setting in the goal table. `defaults` are those of the configured program. */
export function tradeOff(setting: Setting, defaults: Values): ReviewedSetting {
  const value = String(setting.value);
  const rows = goals.flatMap((goal) => {
    const table: readonly GoalSetting[] = goalSettings[goal];
    return table
      .filter(({ scope, key }) => scope === setting.scope && key === setting.key)
      .map((row) => ({
        ...row,
        goal,
        direction: directionOf(row, value, defaults[row.key] ?? row.default),
      }));
  });

  const isDefault = value === (defaults[setting.key] ?? rows[0]?.default);
  const served = rows.filter(({ direction }) => direction > 0);
  const hasCostTo = (goal: Goal): boolean =>
    served.some(({ price }) => goal in price) ||
    rows.some((row) => row.goal === goal && row.direction < 0);
  return {
    ...setting,
    isDefault,
    serves: served.map(({ goal }) => goal),
    costs: isDefault ? [] : goals.filter(hasCostTo),
  };
}

/** Returns 1 if a value favours the row's goal, -1 if it opposes it, and 0 if that is unknown. */
function directionOf(row: GoalSetting, value: string, defaultValue: string): number {
  // A replication factor of -1 selects the brokers' default, which is unknown.
  if (value === defaultValue || defaultValue === "-1") return Number(value === String(row.value));
  if (!/^\d+$/.test(row.default)) {
    return (value === row.default) === (String(row.value) === row.default) ? 1 : -1;
  }

  // A placeholder, such as the processor count, stands for a larger number.
  const recommendedChange = typeof row.value === "number" ? row.value - Number(row.default) : 1;
  return Math.sign(recommendedChange * (Number(value) - Number(defaultValue)));
}
