import { settingText } from "../goals/combine-goals.ts";
import type { Goal } from "../goals/goal-settings.ts";
import { titledList } from "../goals/goal-text.ts";
import { alignColumns } from "../report/align-columns.ts";
import { fileKinds } from "./file-kinds.ts";
import type { Review } from "./review-settings.ts";

const BY_SEVERITY: readonly Goal[] = ["durability", "availability", "latency", "throughput"];

/** Formats the review of a configuration file for a terminal, starting with its risks. */
export function reviewLines(name: string, review: Review): string[] {
  const { kind, risks, settings, conflicts, skippedKeys, notes } = review;
  const risksTo = (goal: Goal): string[] =>
    risks
      .filter((risk) => risk.goal === goal)
      .flatMap(({ evidence, effect, fix }) => [evidence, `  ${effect}`, `  Fix: ${fix}`]);
  const otherConflicts = conflicts.filter(
    (text) => !risks.some(({ evidence }) => text.startsWith(`${evidence}:`)),
  );
  const rows = settings
    .filter(({ isDefault, serves, costs }) => !isDefault && serves.length + costs.length > 0)
    .map((each) => [
      each.scope,
      settingText(each),
      each.serves.join(", ") || "-",
      each.costs.join(", ") || "-",
    ]);
  const noRisk =
    settings.length === 0
      ? "No tuning settings were recognized."
      : "No rule found a risk in the reviewed keys.";

  return [
    `Read ${name} as ${fileKinds[kind].title}.`,
    ...(risks.length === 0 ? ["", noRisk] : []),
    ...BY_SEVERITY.flatMap((goal) => titledList(`Risks to ${goal}`, risksTo(goal))),
    ...titledList("Settings that work against each other", otherConflicts),
    ...titledList(
      "Changes from the defaults",
      rows.length === 0 ? [] : alignColumns([["", "", "can help", "can cost"], ...rows]),
    ),
    ...titledList("Keys that were not reviewed", skippedKeys),
    ...titledList("Notes", [
      ...notes,
      "Settings in code and in the cluster were not read, including the replica counts of existing topics.",
    ]),
  ];
}
