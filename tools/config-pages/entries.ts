import { camelCase, type ConfigDefinition } from "../../packages/config/src/index.ts";
import { defaultCell, ruleCell } from "../../packages/config/src/reference-table.ts";
import type { Option } from "./option-types.ts";

type Table<Definition = ConfigDefinition> = Readonly<Record<string, Definition>>;
/** The labelled values below a description. Undefined values are omitted. */
type Attributes = Readonly<Record<string, string | undefined>>;

const statePrefixes = {
  "has-effect": "",
  "does-not-apply": "**Ignored.** ",
  "not-yet": "**Unsupported.** ",
} as const satisfies Record<ConfigDefinition["state"], string>;

/** Renders an entry for each key of a configuration file. */
export function keyEntries<Definition extends ConfigDefinition>(
  table: Table<Definition>,
  extraAttributes: (definition: Definition) => Attributes = () => ({}),
): string[] {
  return Object.entries(table).map(([key, definition]) =>
    entry(key, statePrefixes[definition.state] + definition.doc, {
      Type: definition.type,
      ...attributesOf(definition),
      ...extraAttributes(definition),
    }),
  );
}

/**
 * Renders an entry for each option in alphabetical order, and then for each key of the table that
 * is not an option. Throws if an option has no description.
 */
export function optionEntries(options: readonly Option[], table: Table): string[] {
  const names = new Set(options.map(({ name }) => name));
  const otherKeys = Object.entries(table).filter(([key]) => !names.has(camelCase(key)));
  const sorted = options.toSorted((a, b) => a.name.localeCompare(b.name, "en"));

  return [
    ...sorted.map((option) => optionEntry(option, table)),
    ...keyEntries(Object.fromEntries(otherKeys)),
  ];
}

function optionEntry({ name, type, isRequired, doc }: Option, table: Table): string {
  const [key, definition] = Object.entries(table).find(([each]) => camelCase(each) === name) ?? [];
  const description = doc || definition?.doc;
  if (description === undefined) throw new Error(`The option ${name} needs a doc comment.`);

  return entry(name, description, {
    Key: key && `\`${key}\``,
    Type: `\`${type}\`${isRequired ? " (required)" : ""}`,
    ...(definition && attributesOf(definition)),
  });
}

function attributesOf(definition: ConfigDefinition): Attributes {
  return {
    Default: defaultCell(definition),
    "Valid values": definition.valid && ruleCell(definition.valid).replace(/^of /, "any of "),
    "Unsupported values": definition.notYetValues?.map((value) => `\`${value}\``).join(", "),
    Importance: definition.importance,
  };
}

function entry(name: string, description: string, attributes: Attributes): string {
  const labelled = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([label, value]) => `${label}: ${value}`);
  return [`### \`${name}\``, description, labelled.join(" · ")].join("\n\n");
}
