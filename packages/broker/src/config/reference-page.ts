import {
  referenceTable,
  stateLegend,
  type ConfigDefinition,
  type ReferenceColumn,
} from "@naru/config";
import { brokerConfigGroups } from "./broker-configs.ts";
import { groupConfigs } from "./group-configs.ts";
import { topicConfigs } from "./topic-configs.ts";

const brokerKeyColumn: ReferenceColumn<{ readonly brokerKey: string | null }> = {
  head: "broker key",
  cell: ({ brokerKey }) => (brokerKey === null ? "" : `\`${brokerKey}\``),
};

/** Renders `docs/reference/configs-broker.md`. */
export function brokerConfigsPage(): string {
  const groups = brokerConfigGroups.flatMap(({ title, configs }) => [
    `## ${title}`,
    "",
    ...referenceTable(configs, { head: "changes", cell: changes }),
    "",
  ]);
  return page([
    "# Broker configuration",
    "",
    "All broker settings, with Kafka's names, types and defaults. Set them in a properties file",
    "(`--config`) or individually (`--set key=value`). The *changes* column shows whether a setting can",
    "be updated at runtime, per broker or cluster-wide, or requires a restart.",
    "",
    ...stateLegend,
    "",
    ...groups,
  ]);
}

/** Renders `docs/reference/configs-topic.md`. */
export function topicConfigsPage(): string {
  return page([
    "# Topic configuration",
    "",
    "All topic settings. Each can be set when the topic is created and changed later.",
    "If a topic does not override a setting, the value of the listed broker key applies.",
    "",
    ...stateLegend,
    "",
    ...referenceTable(topicConfigs, brokerKeyColumn),
  ]);
}

/** Renders `docs/reference/configs-group.md`. */
export function groupConfigsPage(): string {
  return page([
    "# Group configuration",
    "",
    "All group settings. They are set per group, and the group does not need to exist yet. If a group",
    "does not override a setting, the value of the listed broker key applies. A value must be within",
    "the broker's corresponding `group.consumer.min.` and `group.consumer.max.` limits.",
    "",
    ...stateLegend,
    "",
    ...referenceTable(groupConfigs, brokerKeyColumn),
  ]);
}

function page(lines: readonly string[]): string {
  return `<!-- Generated from the tables in packages/broker/src/config. -->\n\n${lines.join("\n").trimEnd()}\n`;
}

function changes(definition: ConfigDefinition): string {
  switch (definition.dynamic) {
    case "per-broker":
      return "per broker";
    case "cluster-wide":
      return definition.dynamicOnly ? "dynamically only" : "cluster-wide";
    default:
      return "requires restart";
  }
}
