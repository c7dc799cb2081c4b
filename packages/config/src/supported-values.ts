import type { ConfigDefinition } from "./config-definition.ts";
import { parseConfigValue } from "./config-value.ts";

/**
 * The error for a value that Kafka accepts and this version does not serve; undefined for any
 * other. Checked when a value is set (file, create, alter) and not when records are read: a data
 * folder with such a value still opens.
 */
export function notServed(
  key: string,
  definition: ConfigDefinition,
  text: string,
): string | undefined {
  const { state, doc, notYetValues, type } = definition;
  if (state === "not-yet" && text !== defaultText(key, definition)) {
    const found = type === "password" ? "a value" : `'${text}'`;
    return `Configuration ${key} is not served yet: found ${found}, expected it unset. ${doc}`;
  }
  const refused = text.split(",").find((item) => notYetValues?.includes(item));
  if (refused === undefined) return undefined;
  const served = servedValues(definition).filter((value) => !notYetValues?.includes(value));
  return (
    `Invalid value ${refused} for configuration ${key}: It is not served yet. ` +
    `Served now: ${served.join(", ")}`
  );
}

/** All values that are listed; of a number's, the default alone. */
function servedValues({ valid, default: text }: ConfigDefinition): readonly string[] {
  if (valid?.kind === "one-of" || valid?.kind === "list-of") return valid.values;
  return text === null ? [] : [text];
}

/** The default as Kafka writes it once it has read it. */
function defaultText(key: string, definition: ConfigDefinition): string | null {
  if (definition.default === null) return null;
  const parsed = parseConfigValue(key, definition, definition.default);
  return parsed.problem === undefined ? parsed.text : definition.default;
}
