import { alignColumns } from "../report/align-columns.ts";
import { combineGoals, settingText } from "./combine-goals.ts";
import { agedAdvice, goals, type Goal, type GoalSetting } from "./goal-settings.ts";
import type { Review } from "./review-settings.ts";

/** The settings of goals for a terminal, each with its default, reason, price and source. */
export function goalLines(order: readonly Goal[]): string[] {
  const { settings, contradictions } = combineGoals(order);
  return [
    `Settings for ${order.join(", then ")}`,
    ...settings.flatMap((setting) => [
      "",
      `${setting.scope.padEnd(10)}${settingText(setting)}   (Kafka's default: ${setting.default || "none"})`,
      ...[...reasons(setting), ...prices(setting), `Source: ${setting.source}.`].map(
        (line) => `${"".padEnd(10)}${line}`,
      ),
    ]),
    ...listed("Contradictions", contradictions),
    ...listed(
      "Advice that has aged",
      order.flatMap((goal) => agedAdvice[goal]),
    ),
  ];
}

/** The review of a file for a terminal. */
export function reviewLines(name: string, { tunedFor, settings, conflicts }: Review): string[] {
  const rows = settings.map((setting) => [
    setting.scope,
    settingText(setting) + (setting.isDefault ? " (the default)" : ""),
    setting.serves.join(", ") || "-",
    setting.costs.join(", ") || "-",
  ]);
  return [
    tunedFor.length === 0
      ? `${name} changes none of Kafka's defaults in favour of a goal.`
      : `${name} is tuned for ${tunedFor.join(" and ")}.`,
    ...(rows.length === 0 ? [] : ["", ...alignColumns([["", "", "serves", "costs"], ...rows])]),
    ...(conflicts.length === 0
      ? ["", "None of its settings work against each other."]
      : listed("Settings that work against each other", conflicts)),
  ];
}

/** The page docs/reference/goals.md. */
export function goalsPage(): string {
  const row = (setting: GoalSetting): string => {
    const fallback = setting.default === "" ? "none" : `\`${setting.default}\``;
    const texts = [reasons(setting).join(" "), prices(setting).join(" "), setting.source];
    return `| ${setting.scope} | \`${settingText(setting)}\` | ${fallback} | ${texts.join(" | ")} |`;
  };
  return [
    "# The settings of the four goals",
    "",
    "Written by `npm run gen` from the table of `naru lab profile`. To measure them: [choosing a goal](../guides/choosing-a-goal.md).",
    "",
    ...goals.flatMap((goal) => [
      `## ${goal}`,
      "",
      "| scope | setting | default of Kafka 4 | reason | price | source |",
      "|---|---|---|---|---|---|",
      ...combineGoals([goal]).settings.map(row),
      "",
      `Advice that has aged: ${agedAdvice[goal].join(" ")}`,
      "",
    ]),
  ].join("\n");
}

function reasons({ when, reason, dragsAlong }: GoalSetting): string[] {
  const condition = when === undefined ? undefined : `Only if ${when}.`;
  return [condition, reason, dragsAlong].filter((line) => line !== undefined);
}

function prices({ price }: GoalSetting): string[] {
  const lines = Object.entries(price).map(([goal, text]) => `Price in ${goal}: ${text}`);
  return lines.length === 0 ? ["The other goals pay nothing."] : lines;
}

function listed(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ["", `${title}:`, ...lines.map((line) => `  ${line}`)];
}
