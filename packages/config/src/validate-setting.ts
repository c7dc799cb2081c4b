import type { ConfigDefinition } from "./config-definition.ts";
import type { ConfigProblem } from "@naru/protocol";
import { parseConfigValue } from "@naru/runtime";
import { notServed } from "./supported-values.ts";

/** One setting from a user. */
export interface ConfigEntry {
  readonly key: string;
  readonly value: string;
  /** The origin to name in an error: `server.properties line 12`, `--set`. */
  readonly source: string;
}

/** The result for one setting: an error, or a note that it has no effect. */
export interface SettingFinding {
  readonly problem?: ConfigProblem;
  /** A line for the log. */
  readonly note?: string;
}

/** Validates one setting against its definition: its type, its rule and whether it is supported. */
export function judgeSetting(entry: ConfigEntry, definition: ConfigDefinition): SettingFinding {
  const { key, value, source } = entry;
  const parsed = parseConfigValue(key, definition, value);
  const problem = parsed.problem ?? notServed(key, definition, parsed.text);
  if (problem !== undefined) return { problem: { key, source, problem } };
  if (definition.state !== "does-not-apply") return {};
  return { note: `${source}: ${key} does not apply here. ${definition.doc}` };
}
