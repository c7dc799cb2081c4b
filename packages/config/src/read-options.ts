import type { ConfigDefinition, ConfigTable, ConfigValues } from "./config-definition.ts";
import { ConfigError } from "@naru/protocol";
import { camelCase, toConfigValues } from "@naru/runtime";
import { judgeSetting, type SettingFinding } from "./validate-setting.ts";
import { suggestKey } from "./nearest-key.ts";

/** A validation rule that involves several options. */
export interface ConfigCheck<Values> {
  /** The options of the rule. The error names the first one. */
  readonly options: readonly [keyof Values & string, ...(keyof Values & string)[]];
  /** Returns an error message, or undefined if the values satisfy the rule. */
  readonly broken: (values: Values) => string | undefined;
}

/** Settings for `readOptions`. */
export interface OptionsReader<Values> {
  /** The source to name in errors, such as "producer options". */
  readonly place: string;
  readonly checks?: readonly ConfigCheck<Values>[];
  /** Returns advice for an unknown option. Without advice, the error suggests a similar name. */
  readonly hintFor?: (name: string) => string | undefined;
}

/** Options with the defaults filled in. */
export interface ReadOptions<Values> {
  readonly values: Values;
  /**
   * The names of the options that were set, because an explicit value may mean more than the same
   * default.
   */
  readonly given: ReadonlySet<keyof Values & string>;
  /** Lines for the log about options that have no effect in Naru. */
  readonly notes: readonly string[];
}

/**
 * Validates options given in code and fills in defaults. An `undefined` option counts as unset.
 * Throws a ConfigError that lists all invalid values, unknown options and violated cross-option
 * rules.
 */
export function readOptions<const Table extends ConfigTable>(
  table: Table,
  options: object,
  { place: source, checks = [], hintFor }: OptionsReader<ConfigValues<Table>>,
): ReadOptions<ConfigValues<Table>> {
  const keys = new Map(Object.keys(table).map((key) => [camelCase(key), key]));
  const definedEntries = Object.entries(options).filter(([, value]) => value !== undefined);
  const findings = definedEntries.map(([name, value]) => {
    const definition = table[keys.get(name) ?? ""];
    if (definition !== undefined) return checkOption({ name, value, source }, definition);

    const problem = unknownOptionMessage(name, keys.keys(), hintFor?.(name));
    return { problem: { key: name, source, problem } };
  });
  const problems = findings.flatMap(({ problem }) => problem ?? []);

  const invalidKeys = new Set(problems.map(({ key }) => key));
  const texts = new Map(
    definedEntries
      .filter(([name]) => !invalidKeys.has(name))
      .map(([name, value]) => [name, textOf(value)]),
  );
  const values = toConfigValues(
    table,
    (key) => texts.get(camelCase(key)) ?? table[key]?.default ?? null,
  );

  for (const { options: names, broken } of checks) {
    // An invalid value was replaced by its default, so rules that involve it are skipped.
    const problem = names.some((name) => invalidKeys.has(name)) ? undefined : broken(values);
    if (problem !== undefined) problems.push({ key: names[0], source, problem });
  }
  if (problems.length > 0) throw new ConfigError(problems);

  const configured = new Set(texts.keys()) as ReadonlySet<string>;
  return {
    values,
    given: configured as ReadonlySet<keyof ConfigValues<Table> & string>,
    notes: findings.flatMap(({ note }) => note ?? []),
  };
}

function checkOption(
  { name, value, source }: { name: string; value: unknown; source: string },
  definition: ConfigDefinition,
): SettingFinding {
  const text = textOf(value);
  if (text !== undefined) return judgeSetting({ key: name, value: text, source }, definition);
  const problem = `${name}: found ${kindOf(value)}, expected a value of type ${definition.type}.`;
  return { problem: { key: name, source, problem } };
}

/** Formats a value as in a properties file. Returns undefined if it has no such form. */
function textOf(value: unknown): string | undefined {
  if (Array.isArray(value)) {
    return value.every((item) => typeof item === "string") ? value.join(",") : undefined;
  }
  const isPlain = ["string", "number", "boolean"].includes(typeof value);
  return isPlain ? String(value) : undefined;
}

function kindOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "a list with items that are not strings";
  return typeof value === "object" ? "an object" : `a ${typeof value}`;
}

function unknownOptionMessage(name: string, known: Iterable<string>, hint?: string): string {
  const problem = `${name} is not a known option.`;
  if (hint !== undefined) return `${problem} ${hint}`;

  const nearest = suggestKey(name, known);
  return nearest === undefined ? problem : `${problem} Did you mean ${nearest}?`;
}
