import { readSpringFile } from "@naru/client/config";
import { ConfigError, parseProperties, type ConfigEntry, type ConfigProblem } from "@naru/config";
import { isIdentityKey, type SettingKeys } from "./setting-keys.ts";
import type { Setting } from "./settings.ts";

/** A properties file of a client or a broker, or Spring Boot's file in either of its forms. */
export interface SettingsFile {
  readonly name: string;
  readonly text: string;
  /** The scope of all keys of a properties file. Default: that of each key. */
  readonly scope?: Setting["scope"] | undefined;
  /** For Spring's placeholders. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

export interface FileSettings {
  readonly settings: readonly Setting[];
  /** Keys that the lab cannot apply. Addresses, logins, ids and serializers are not listed. */
  readonly unusedKeys: readonly string[];
}

/** The tuning in a file. Throws a ConfigError that names every wrong value with its place. */
export function readSettings(file: SettingsFile, keys: SettingKeys): FileSettings {
  const unusedKeys = new Set<string>();
  const { entries, problems, implied = [] } = entriesOf(file);
  const settings = [...implied];
  for (const entry of entries) {
    const key = entry.key.split("/").at(-1)!;
    if (isIdentityKey(key)) continue;
    try {
      const source = `${file.name} ${entry.source}`;
      const found = keys.resolve({ ...entry, source });
      if (found.length === 0) unusedKeys.add(key);
      settings.push(...found);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      problems.push(...error.problems);
    }
  }
  if (problems.length > 0) throw new ConfigError(problems);
  return { settings, unusedKeys: [...unusedKeys] };
}

interface Entries {
  readonly entries: readonly ConfigEntry[];
  readonly problems: ConfigProblem[];
  readonly implied?: readonly Setting[];
}

function entriesOf(file: SettingsFile): Entries {
  const text = file.text.replace(/^\uFEFF/, "");
  if (/\.ya?ml$/i.test(file.name)) return springEntries({ ...file, text });
  const properties = parseProperties(text);
  if (properties.some(({ key }) => key.startsWith("spring.kafka."))) return springEntries(file);
  const prefix = file.scope === undefined ? "" : `${file.scope}/`;
  const entries = properties.map(({ key, value, line }) => ({
    key: prefix + key,
    value,
    source: `line ${line}`,
  }));
  return { entries, problems: [] };
}

/** Spring's keys whose placeholders need no value here. */
const SPRING_IDENTITY =
  /bootstrap|ssl|sasl|jaas|security|auth|url|id$|^(listener|template|streams)\./i;

function springEntries({ name, text, env }: SettingsFile): Entries {
  // The lab measures the tuning of this one file.
  const read = readSpringFile(text, { env, skipImports: [""] });
  const sides = (["producer", "consumer"] as const).flatMap((side) =>
    read[side].map((entry) => ({ ...entry, key: `${side}/${entry.key}` })),
  );
  if (read.common.length + sides.length + read.problems.length === 0) {
    throw new Error(
      `${name}: found nothing under spring.kafka, expected the settings of its clients.`,
    );
  }
  return {
    // Spring's listener containers commit by themselves unless the file says otherwise.
    implied: [{ scope: "consumer", key: "enable.auto.commit", value: "false", isImplied: true }],
    entries: [...read.common, ...sides],
    problems: read.problems.filter(({ key }) => !SPRING_IDENTITY.test(key)),
  };
}
