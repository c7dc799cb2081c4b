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
  const unsupported = text.split(",").find((item) => notYetValues?.includes(item));
  if (unsupported === undefined) return undefined;
  const supported = listedValues(definition).filter((value) => !notYetValues?.includes(value));
  return (
    `Invalid value ${unsupported} for configuration ${key}: It is not supported yet. ` +
    `Supported values: ${supported.join(", ")}`
  );
}

/** Returns all listed values. For a number, returns only the default. */
function listedValues({ valid, default: text }: ConfigDefinition): readonly string[] {
  if (valid?.kind === "one-of" || valid?.kind === "list-of") return valid.values;
  return text === null ? [] : [text];
}

/** Returns the default in Kafka's normalized form. */
function defaultText(key: string, definition: ConfigDefinition): string | null {
  if (definition.default === null) return null;
  const parsed = parseConfigValue(key, definition, definition.default);
  return parsed.problem === undefined ? parsed.text : definition.default;
}
