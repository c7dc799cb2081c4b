import { readSpringFile } from "@naru/client/config";
import { ConfigError, parseProperties, type ConfigEntry, type ConfigProblem } from "@naru/config";
import { isIdentityKey, type SettingKeys } from "./setting-keys.ts";
import type { Setting } from "./settings.ts";

/** A client or broker properties file, or a Spring Boot file in YAML or properties format. */
export interface SettingsFile {
  readonly name: string;
  readonly text: string;
  /** The scope of all keys in a properties file. Default: inferred for each key. */
  readonly scope?: Setting["scope"] | undefined;
  /** Environment variables that resolve Spring placeholders. */
  readonly env?: Readonly<Record<string, string | undefined>>;
}

export interface FileSettings {
  readonly settings: readonly Setting[];
  /** Keys that the lab cannot apply, excluding addresses, credentials, ids and serializers. */
  readonly unusedKeys: readonly string[];
}

/** Reads the tuning settings of a file. Throws a ConfigError that locates every invalid value. */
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

/** Spring keys that do not affect tuning, so unresolved placeholders in them are not errors. */
const SPRING_IDENTITY =
  /bootstrap|ssl|sasl|jaas|security|auth|url|id$|^(listener|template|streams)\./i;

function springEntries({ name, text, env }: SettingsFile): Entries {
  // Skips imports, because the lab measures only the settings in this file.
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
    // By default, Spring's listener containers disable auto-commit and commit offsets themselves.
    implied: [{ scope: "consumer", key: "enable.auto.commit", value: "false", isImplied: true }],
    entries: [...read.common, ...sides],
    problems: read.problems.filter(({ key }) => !SPRING_IDENTITY.test(key)),
  };
}
