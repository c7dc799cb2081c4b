import { goals, goalSettings, type Goal, type GoalSetting } from "./goal-settings.ts";

/** A setting, with the goal that it comes from. */
export interface ChosenSetting extends GoalSetting {
  readonly goal: Goal;
}

/** The settings of several goals together. */
export interface CombinedGoals {
  readonly settings: readonly ChosenSetting[];
  /** A sentence for each setting of a later goal that had to give way. */
  readonly contradictions: readonly string[];
}

/** Reads `durability` or `durability,latency`; throws for any other name. */
export function parseGoals(text: string): Goal[] {
  const names = text.split(",").map((name) => name.trim());
  const unknown = names.find((name) => !isGoal(name));
  if (unknown === undefined) return names.filter(isGoal);
  throw new Error(`'${unknown}' is not a goal, expected one of ${goals.join(", ")}.`);
}

export function isGoal(name: string): name is Goal {
  return goals.some((goal) => goal === name);
}

/** Each goal sets the keys that the goals before it leave open. */
export function combineGoals(order: readonly Goal[]): CombinedGoals {
  const settings: ChosenSetting[] = [];
  const contradictions: string[] = [];
  for (const goal of order) {
    for (const setting of goalSettings[goal]) {
      const winner = settings.find((earlier) => excludes(earlier, setting));
      if (winner === undefined) settings.push({ ...setting, goal });
      else if (winner.value !== setting.value) {
        contradictions.push(
          `${goal} wants ${settingText(setting)}, but ${winner.goal} comes first with ${settingText(winner)}.`,
        );
      }
    }
  }
  return { settings, contradictions };
}

/** `key=value` */
export function settingText({ key, value }: Pick<GoalSetting, "key" | "value">): string {
  return `${key}=${value}`;
}

function excludes(earlier: GoalSetting, later: GoalSetting): boolean {
  if (earlier.scope === later.scope && earlier.key === later.key) return true;
  // A producer refuses these two together.
  return settingText(earlier) === "acks=1" && later.key === "enable.idempotence";
}
