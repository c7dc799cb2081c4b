import { resolvePlaceholders } from "@naru/broker/tools";
import { ConfigError, parseProperties, type ConfigEntry } from "@naru/config";
import { environmentEntries, type Environment } from "./environment-entries.ts";
import { withStandardAuthorizer } from "./images/acl-authorizer.ts";
import { derivedEntries } from "./images/derived-entries.ts";
import type { ImageContext } from "./images/image-context.ts";
import type { StartOptions } from "./start-options.ts";

const directoryKeys = ["log.dirs", "log.dir"];

/** Returns the settings of the file, the environment and --set. A later entry takes precedence. */
export async function configEntries(
  options: StartOptions,
  readText: (path: string) => Promise<string>,
  { environment = process.env, warn = () => {} }: Partial<Omit<ImageContext, "readText">> = {},
): Promise<ConfigEntry[]> {
  const external = await externalEntries(options, readText, environment);
  // A flag overrides the configuration keys that it corresponds to.
  const replacedKeys = [
    ...(options.dataDir !== undefined || options.memory ? directoryKeys : []),
    ...(options.port === undefined ? [] : ["listeners"]),
  ];
  // --port invalidates the file's advertised listeners, but not those given with --set.
  const replacedFileKeys = options.port === undefined ? [] : ["advertised.listeners"];
  const userEntries = [
    ...external.filter(({ key }) => !replacedFileKeys.includes(key)),
    ...parseSetFlags(options.set),
  ].filter(({ key }) => !replacedKeys.includes(key));

  const context = { environment, readText, warn };
  const derived = options.configFromEnv ? await derivedEntries(userEntries, context) : [];
  return withStandardAuthorizer([...derived, ...userEntries], context);
}

/** Returns the settings of --config, followed by those of --config-from-env. */
export async function externalEntries(
  { config, configFromEnv }: Pick<StartOptions, "config" | "configFromEnv">,
  readText: (path: string) => Promise<string>,
  environment: Environment = process.env,
): Promise<ConfigEntry[]> {
  const variables = configFromEnv ? await environmentEntries(environment, readText) : [];
  const entries = [
    ...(config === undefined ? [] : await fileEntries(config, readText)),
    ...variables,
  ];
  const advertised = variables.findLast(({ key }) => key === "advertised.listeners");
  if (advertised === undefined || hasListeners(entries)) return entries;
  // As in the images, the listeners default to the advertised ports on all interfaces.
  const value = advertised.value.replaceAll(/:\/\/[^,]*:(?=\d+\s*(,|$))/g, "://0.0.0.0:");
  return [...entries, { ...advertised, key: "listeners", value }];
}

/** Returns the effective value of a key, with the placeholders of `config.providers` resolved. */
export function settingOf(entries: readonly ConfigEntry[], key: string): string | undefined {
  return resolvePlaceholders(entries)
    .findLast((entry) => entry.key === key)
    ?.value.trim();
}

/** Returns whether the entries set `log.dirs` or `log.dir`. */
export function hasLogDirs(entries: readonly ConfigEntry[]): boolean {
  return entries.some(({ key }) => directoryKeys.includes(key));
}

/** Returns whether the entries set `listeners`. */
export function hasListeners(entries: readonly ConfigEntry[]): boolean {
  return entries.some(({ key }) => key === "listeners");
}

async function fileEntries(
  file: string,
  readText: (path: string) => Promise<string>,
): Promise<ConfigEntry[]> {
  const text = await readText(file);
  return parseProperties(text).map(({ key, value, line }) => ({
    key,
    value,
    source: `${file} line ${line}`,
  }));
}

/** Parses the --set arguments. Throws a ConfigError that lists all malformed ones. */
export function parseSetFlags(args: readonly string[]): ConfigEntry[] {
  const invalid = args.filter((arg) => arg.indexOf("=") < 1);
  if (invalid.length > 0) {
    throw new ConfigError(
      invalid.map((arg) => ({
        key: "--set",
        source: "--set",
        problem: `found '${arg}', expected KEY=VALUE, such as num.partitions=3.`,
      })),
    );
  }
  return args.map((arg) => {
    const equals = arg.indexOf("=");
    return { key: arg.slice(0, equals).trim(), value: arg.slice(equals + 1), source: "--set" };
  });
}
