import type { ConfigDefinition, ConfigTable, ConfigType } from "./config-definition.ts";
import { camelCase } from "@naru/runtime";

/**
 * Generates the source of an interface with the same options as `ConfigOptions`. Each option gets a
 * doc comment with its description, Kafka key and default.
 */
export function optionsInterface(name: string, table: ConfigTable): string {
  const members = Object.entries(table)
    .filter(([, { state }]) => state === "has-effect")
    .map(([key, definition]) => member(key, definition));
  return `export interface ${name} {\n${members.join("\n")}\n}\n`;
}

function member(key: string, definition: ConfigDefinition): string {
  const lines = [...wrapText(definition.doc), "", `Kafka: \`${key}\`. ${defaultText(definition)}`];
  return [
    "  /**",
    ...lines.map((line) => `   * ${line}`.trimEnd()),
    "   */",
    `  readonly ${camelCase(key)}?: ${typeText(definition)} | undefined;`,
  ].join("\n");
}

function defaultText({ default: text, type }: ConfigDefinition): string {
  if (text === null) return "No default.";
  return text === "" ? "Default: empty." : `Default: \`${type === "password" ? "..." : text}\`.`;
}

const typeTexts: Readonly<Record<ConfigType, string>> = {
  boolean: "boolean",
  int: "number",
  short: "number",
  long: "number",
  double: "number",
  list: "string | readonly string[]",
  string: "string",
  class: "string",
  password: "string",
};

function typeText({ type, valid, notYetValues = [] }: ConfigDefinition): string {
  if (typeTexts[type] !== "string" || valid?.kind !== "one-of") return typeTexts[type];
  const values = valid.values.filter((value) => !notYetValues.includes(value));
  const numbers = values.filter((value) => /^-?\d+$/.test(value));
  return [...values.map((value) => JSON.stringify(value)), ...numbers].join(" | ");
}

/** Wraps text to the width of a doc comment. */
function wrapText(text: string): string[] {
  return (
    text
      .replaceAll("*/", "*\\/")
      .match(/.{1,92}(?: |$)/g)
      ?.map((line) => line.trim()) ?? []
  );
}
