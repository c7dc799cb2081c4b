import { goals, goalSettings, type Goal, type GoalSetting } from "./goal-settings.ts";

/** A setting, with the goal that it comes from. */
export interface ChosenSetting extends GoalSetting {
  readonly goal: Goal;
}

/** The merged settings of several goals. */
export interface CombinedGoals {
  readonly settings: readonly ChosenSetting[];
  /** One message for each setting that an earlier goal overrides. */
  readonly contradictions: readonly string[];
}

/** Parses a list of goals, such as `durability,latency`. Throws on an unknown name. */
export function parseGoals(text: string): Goal[] {
  const names = text.split(",").map((name) => name.trim());
  const unknown = names.find((name) => !isGoal(name));
  if (unknown === undefined) return names.filter(isGoal);
  throw new Error(`'${unknown}' is not a goal, expected one of ${goals.join(", ")}.`);
}

export function isGoal(name: string): name is Goal {
  return goals.some((goal) => goal === name);
}

/** Merges the settings of several goals. On a conflict, the earlier goal wins. */
export function combineGoals(order: readonly Goal[]): CombinedGoals {
  const settings: ChosenSetting[] = [];
  const contradictions: string[] = [];
  for (const goal of order) {
    for (const setting of goalSettings[goal]) {
      const winner = settings.find((earlier) => overrides(earlier, setting));
      if (winner === undefined) settings.push({ ...setting, goal });
      else if (winner.value !== setting.value) {
        contradictions.push(
          `${goal} wants ${settingText(setting)}, but ${winner.goal} comes first with ${settingText(winner)}.`,
        );
      } else if (winner.when !== undefined) {
        // A condition of the earlier goal must not remove a setting that this goal always needs.
        settings[settings.indexOf(winner)] = { ...setting, goal };
      }
    }
  }
  return { settings, contradictions };
}

/** Formats a setting as `key=value`. */
export function settingText({ key, value }: Pick<GoalSetting, "key" | "value">): string {
  return `${key}=${value}`;
}

function overrides(earlier: GoalSetting, later: GoalSetting): boolean {
  if (earlier.scope === later.scope && earlier.key === later.key) return true;
  // The producer rejects acks=1 combined with enable.idempotence=true.
  return settingText(earlier) === "acks=1" && later.key === "enable.idempotence";
}
