import type { ConfigDefinition, ConfigRule, ConfigState } from "./config-definition.ts";

const stateLabels: Readonly<Record<ConfigState, string>> = {
  "has-effect": "has effect",
  "does-not-apply": "does not apply",
  "not-yet": "not yet",
};

/** The Markdown legend for the *state* column of a reference page. */
export const stateLegend: readonly string[] = [
  "| state | meaning |",
  "|---|---|",
  "| has effect | Supported. The setting works as described. |",
  "| does not apply | Accepted so that Kafka configuration files work. Naru ignores " +
    "the setting and logs that it does. |",
  "| not yet | Not supported yet. Any value other than the default is rejected with an " +
    "error that names the key. |",
];

/** An additional column, placed before the *meaning* column. */
export interface ReferenceColumn<Definition> {
  readonly head: string;
  readonly cell: (definition: Definition, key: string) => string;
}

/** Renders settings as the lines of a Markdown table, with one row per key. */
export function referenceTable<Definition extends ConfigDefinition>(
  configs: Readonly<Record<string, Definition>>,
  column: ReferenceColumn<Definition>,
): string[] {
  const rows = Object.entries(configs).map(([key, definition]) => {
    const cells = [
      code(key),
      definition.type,
      defaultCell(definition),
      definition.valid === undefined ? "" : ruleCell(definition.valid),
      definition.importance,
      stateLabels[definition.state],
      column.cell(definition, key),
      definition.doc,
    ];
    return `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |`;
  });

  return [
    `| key | type | default | valid | importance | state | ${column.head} | meaning |`,
    "|---|---|---|---|---|---|---|---|",
    ...rows,
  ];
}

function code(text: string): string {
  return `\`${text}\``;
}

export function defaultCell(definition: ConfigDefinition): string {
  if (definition.default === null) return "none";
  return definition.default === "" ? "empty" : code(definition.default);
}

export function ruleCell(rule: ConfigRule): string {
  switch (rule.kind) {
    case "range": {
      const range = [rule.min, rule.max];
      const [min, max] = range.map((bound) => (bound === undefined ? "" : String(bound)));
      const rangeText =
        min === "" ? `at most ${max}` : max === "" ? `at least ${min}` : `${min} to ${max}`;
      return rule.or === undefined ? rangeText : `${rangeText}, or ${rule.or}`;
    }
    case "one-of":
      return rule.values.map(code).join(", ");
    case "list-of":
      return `of ${rule.values.map(code).join(", ")}`;
    case "non-empty":
      return "not empty";
    case "replica-list":
      return "`*`, or `partition:broker` pairs";
  }
}
