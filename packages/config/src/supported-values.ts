import type { ConfigDefinition } from "./config-definition.ts";
import { parseConfigValue } from "@naru/runtime";

/**
 * Returns the error for a value that Kafka accepts but Naru does not support, otherwise undefined.
 * It is checked only when a value is set (file, create, alter), so a data directory that contains
 * such a value still opens.
 */
export function notServed(
  key: string,
  definition: ConfigDefinition,
  text: string,
): string | undefined {
  const { state, doc, notYetValues, type } = definition;
  if (state === "not-yet" && text !== defaultText(key, definition)) {
    const found = type === "password" ? "a value" : `'${text}'`;
    return `Configuration ${key} is not supported yet: found ${found}, expected it unset. ${doc}`;
  }
  const refused = text.split(",").find((item) => notYetValues?.includes(item));
  if (refused === undefined) return undefined;
  const served = servedValues(definition).filter((value) => !notYetValues?.includes(value));
  return (
    `Invalid value ${refused} for configuration ${key}: It is not supported yet. ` +
    `Supported values: ${served.join(", ")}`
  );
}

/** Returns all listed values. For a number, returns only the default. */
function servedValues({ valid, default: text }: ConfigDefinition): readonly string[] {
  if (valid?.kind === "one-of" || valid?.kind === "list-of") return valid.values;
  return text === null ? [] : [text];
}

/** Returns the default in Kafka's normalized form. */
function defaultText(key: string, definition: ConfigDefinition): string | null {
  if (definition.default === null) return null;
  const parsed = parseConfigValue(key, definition, definition.default);
  return parsed.problem === undefined ? parsed.text : definition.default;
}
