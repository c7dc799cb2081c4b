import type { ConfigTable } from "./config-definition.ts";
import { ConfigError, type ConfigProblem } from "@naru/protocol";
import { camelCase, parseConfigValue } from "@naru/runtime";
import { judgeSetting, type ConfigEntry, type SettingFinding } from "./validate-setting.ts";
import { nearestKey, suggestKey } from "./nearest-key.ts";
import type { ConfigOptions } from "./option-types.ts";

/** The settings of a properties file, converted to options. */
export interface ReadProperties<Table extends ConfigTable> {
  /** Only the options that were set, without defaults. */
  readonly options: ConfigOptions<Table>;
  /** Lines for the log about unknown keys, and keys that have no effect in Naru. */
  readonly notes: readonly string[];
}

/**
 * The options with their errors, for a reader of several tables that reports all errors together.
 */
export interface JudgedProperties<Table extends ConfigTable> extends ReadProperties<Table> {
  readonly problems: readonly ConfigProblem[];
}

/** Like `judgeProperties`, but throws a ConfigError that lists every error with its location. */
export function readProperties<const Table extends ConfigTable>(
  table: Table,
  entries: readonly ConfigEntry[],
): ReadProperties<Table> {
  const { problems, ...read } = judgeProperties(table, entries);
  if (problems.length > 0) throw new ConfigError(problems);
  return read;
}

/**
 * Converts settings under Kafka's names to options. If a key is set twice, the last value wins. An
 * unknown key that resembles a known one is an error. Other unknown keys produce a note.
 */
export function judgeProperties<const Table extends ConfigTable>(
  table: Table,
  entries: readonly ConfigEntry[],
): JudgedProperties<Table> {
  const options: Record<string, unknown> = {};
  const problems: ConfigProblem[] = [];
  const notes: string[] = [];
  for (const entry of new Map(entries.map((entry) => [entry.key, entry])).values()) {
    const definition = Object.hasOwn(table, entry.key) ? table[entry.key] : undefined;
    const { problem, note } =
      definition === undefined ? checkUnknownKey(entry, table) : judgeSetting(entry, definition);
    if (problem !== undefined) problems.push(problem);
    if (note !== undefined) notes.push(note);
    if (definition?.state !== "has-effect") continue;
    const parsed = parseConfigValue(entry.key, definition, entry.value);
    if (parsed.problem === undefined) options[camelCase(entry.key)] = parsed.value;
  }
  return { options: options as ConfigOptions<Table>, notes, problems };
}

function checkUnknownKey({ key, source }: ConfigEntry, table: ConfigTable): SettingFinding {
  const nearest = nearestKey(key, Object.keys(table));
  if (nearest === undefined) {
    const related = suggestKey(key, Object.keys(table));
    const hint = related === undefined ? "" : ` Did you mean ${related}?`;
    return { note: `${source}: ${key} is not known here and is ignored.${hint}` };
  }
  const problem = `${key} is not a configuration of Kafka. Did you mean ${nearest}?`;
  return { problem: { key, source, problem } };
}
