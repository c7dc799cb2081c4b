import {
  ConfigError,
  readOptions,
  readProperties,
  type ConfigEntry,
  type ConfigOptions,
  type ConfigValues,
} from "@naru/config";
import { securityConfigs, securityOptions } from "@naru/connection";
import { advise, type Logger, type Runtime, type TlsOptions } from "@naru/runtime";
import { nodeRuntime, stderrLogger, storeFileReader } from "@naru/runtime/node";
import { registryConfigs } from "./registry-configs.ts";

const SOURCE = "schema registry options";
const HEADER_KEY_PREFIX = "request.header.";
const JAVA_PACKAGE = /^io\.confluent\.kafka\.serializers\.(?:subject|schema\.id)\./;

/** Connection options, and defaults for the serdes that use the client. */
export interface SchemaRegistryClientOptions extends ConfigOptions<typeof registryConfigs> {
  /** `ca`, `cert` and `key` for an `https:` URL, as in `node:tls`. */
  readonly ssl?: TlsOptions | undefined;
  /** HTTP headers to add to every request. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  /** Settings under their Java names. The other options take precedence. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Receives warnings. By default, they are written to stderr. */
  readonly logger?: Logger | undefined;
  /** The clock and randomness for timeouts, retries and caches. */
  readonly runtime?: Pick<Runtime, "clock" | "random"> | undefined;
}

/** Validated options with their defaults. */
export interface RegistrySettings extends ConfigValues<typeof registryConfigs> {
  readonly urls: readonly URL[];
  readonly ssl: TlsOptions;
  readonly headers: Readonly<Record<string, string>>;
  readonly logger: Logger;
  readonly runtime: Pick<Runtime, "clock" | "random">;
}

/** Validates the options of a client. Throws a ConfigError. */
export function registrySettings(options: SchemaRegistryClientOptions): RegistrySettings {
  const {
    ssl,
    headers,
    properties = {},
    logger = stderrLogger(),
    runtime = nodeRuntime(),
    ...configOptions
  } = options;
  const entries = entriesOf(properties);
  const tlsEntries = entries.filter(({ key }) => key.startsWith("ssl."));
  const headerEntries = entries.filter(({ key }) => key.startsWith(HEADER_KEY_PREFIX));

  const fromProperties = readProperties(
    registryConfigs,
    entries.filter((entry) => !tlsEntries.includes(entry) && !headerEntries.includes(entry)),
  );
  const configured = Object.fromEntries(
    Object.entries(configOptions).filter(([, value]) => value !== undefined),
  );

  const { values, notes } = readOptions(
    registryConfigs,
    { ...fromProperties.options, ...configured },
    { place: SOURCE },
  );
  for (const note of [...fromProperties.notes, ...notes])
    advise({ logger }, "NARU_CONFIGURATION", note);
  if ((values.proxyHost === null) !== (values.proxyPort === -1))
    throw invalidOption("proxyHost", "proxyHost and proxyPort must be set together.");
  const propertyHeaders = headerEntries.map(
    ({ key, value }) => [key.slice(HEADER_KEY_PREFIX.length), value] as const,
  );
  return {
    ...values,
    urls: (values.url ?? "").split(/,(?=\s*\w+:\/\/)/).map(registryUrl),
    ssl: ssl ?? tlsOf(tlsEntries, logger),
    headers: { ...Object.fromEntries(propertyHeaders), ...headers },
    logger,
    runtime,
  };
}

/** Returns the error for an option of a client or a serde. */
export function invalidOption(key: string, problem: string): ConfigError {
  return new ConfigError([{ key, source: SOURCE, problem }]);
}

/** Drops empty settings, which result from placeholders such as `${CREDENTIALS:}`. */
function entriesOf(properties: Readonly<Record<string, string>>): ConfigEntry[] {
  return Object.entries(properties)
    .filter(([key, value]) => value.trim() !== "" || key.includes("ssl.endpoint."))
    .map(([key, value]) => ({
      key: key.replace(/^schema\.registry\./, ""),
      value: value.replace(JAVA_PACKAGE, ""),
      source: "schema registry properties",
    }));
}

function tlsOf(entries: readonly ConfigEntry[], logger: Logger): TlsOptions {
  const { options, notes } = readProperties(securityConfigs, entries);
  for (const note of notes) advise({ logger }, "NARU_CONFIGURATION", note);
  return securityOptions({ ...options, securityProtocol: "SSL" }, storeFileReader()).tls!;
}

/** The error does not quote the URL, which may contain a password. */
function registryUrl(text: string): URL {
  const url = URL.parse(text.trim());
  if (url?.protocol === "http:" || url?.protocol === "https:") return url;
  const advice = url?.protocol === "mock:" ? " In a test, use startSchemaRegistry()." : "";
  throw invalidOption(
    "url",
    `url (schema.registry.url) must start with http:// or https://.${advice}`,
  );
}
