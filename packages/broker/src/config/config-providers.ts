import {
  ConfigError,
  decodeText,
  parseProperties,
  type ConfigEntry,
  type ConfigProblem,
} from "@naru/config";
import { messageOf } from "@naru/runtime";

/** The files and environment variables that providers read. */
export interface ProviderSources {
  readonly readFile: (path: string) => Uint8Array;
  readonly variable: (name: string) => string | undefined;
}

interface Lookup extends ProviderSources {
  readonly path: string;
  readonly key: string;
  /** The value of the provider's parameter, if it is set. */
  readonly allowlist: string | undefined;
}

interface ProviderClass {
  readonly parameter: string;
  /** Throws if the value is missing or not allowed. */
  readonly read: (lookup: Lookup) => string;
}

const PROVIDERS_KEY = "config.providers";
const PACKAGE = "org.apache.kafka.common.config.provider";
/** `${provider:key}` or `${provider:path:key}`. */
const PLACEHOLDER = /\$\{([^:}]*):(?:([^:}]*):)?([^}]*)\}/g;

const providerClasses: ReadonlyMap<string, ProviderClass> = new Map([
  [`${PACKAGE}.FileConfigProvider`, { parameter: "allowed.paths", read: readProperty }],
  [`${PACKAGE}.DirectoryConfigProvider`, { parameter: "allowed.paths", read: readFileInDirectory }],
  [`${PACKAGE}.EnvVarConfigProvider`, { parameter: "allowlist.pattern", read: readVariable }],
]);

/**
 * Replaces the placeholders of `config.providers` (KIP-421) and removes the providers' own keys.
 * Throws a ConfigError for a missing value, where Kafka would use the placeholder as the value.
 */
export function resolveConfigProviders(
  entries: readonly ConfigEntry[],
  sources: ProviderSources,
): readonly ConfigEntry[] {
  const byKey = new Map(entries.map((entry) => [entry.key, entry]));
  const providersEntry = byKey.get(PROVIDERS_KEY);
  if (providersEntry === undefined) return entries;

  const removeValue = (key: string): string | undefined => {
    const value = byKey.get(key)?.value.trim();
    byKey.delete(key);
    return value;
  };

  const problems: ConfigProblem[] = [];
  const providers = new Map<string, (path: string, key: string) => string>();
  for (const name of new Set(providersEntry.value.match(/[^,\s]+/g))) {
    const classKey = `${PROVIDERS_KEY}.${name}.class`;
    const providerClass = providerClasses.get(removeValue(classKey) ?? "");
    if (providerClass === undefined) {
      const problem = `${classKey} must be one of ${[...providerClasses.keys()].join(", ")}.`;
      problems.push({ key: classKey, source: providersEntry.source, problem });
      continue;
    }
    const allowlist =
      removeValue(`${PROVIDERS_KEY}.${name}.param.${providerClass.parameter}`) || undefined;
    providers.set(name, (path, key) => providerClass.read({ ...sources, path, key, allowlist }));
  }

  const resolved = Array.from(byKey.values(), ({ key, value, source }) => {
    const replace = (
      text: string,
      name: string,
      path: string | undefined,
      item: string,
    ): string => {
      try {
        return providers.get(name)?.(path ?? "", item) ?? text;
      } catch (error) {
        problems.push({
          key,
          source,
          problem: `${key}: cannot resolve ${text}: ${messageOf(error)}`,
        });
        return text;
      }
    };
    return { key, source, value: value.replaceAll(PLACEHOLDER, replace) };
  });

  if (problems.length > 0) throw new ConfigError(problems);
  return resolved;
}

function readProperty(lookup: Lookup): string {
  const properties = parseProperties(readAllowedFile(lookup.path, lookup));
  const found = properties.findLast(({ key }) => key === lookup.key);
  if (found === undefined) throw new Error("the file has no such property.");
  return found.value;
}

function readFileInDirectory(lookup: Lookup): string {
  return readAllowedFile(`${lookup.path}/${lookup.key}`, lookup);
}

function readAllowedFile(file: string, { path, allowlist, readFile }: Lookup): string {
  if (path === "") throw new Error("expected a provider, a path and a key, separated by colons.");
  const contains = (root: string): boolean =>
    `${file}/`.startsWith(root.trim().replace(/\/*$/, "/"));
  const roots = allowlist?.split(",").filter((root) => root.trim() !== "");
  if (roots !== undefined && (file.split(/[\\/]/).includes("..") || !roots.some(contains)))
    throw new Error("the path is outside allowed.paths.");
  return decodeText(readFile(file), file);
}

function readVariable({ path, key, allowlist = ".*", variable }: Lookup): string {
  if (path !== "") throw new Error("an environment variable has no path.");
  if (!new RegExp(`^(?:${allowlist})$`).test(key))
    throw new Error("the name does not match allowlist.pattern.");
  const value = variable(key);
  if (value === undefined) throw new Error("the environment variable is unset or empty.");
  return value;
}
