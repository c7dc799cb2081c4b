import { ConfigError, type ConfigEntry } from "@naru/config";
import { advise, type Logger, type Runtime } from "@naru/runtime";
import { environmentVariable, readWholeFile } from "@naru/runtime/node";
import { resolveConfigProviders } from "../config/config-providers.ts";
import { clientAuthOf } from "../config/listener-config.ts";
import { isLoopbackHost, type Endpoint } from "../config/listeners.ts";
import { parseBrokerConfig, type ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { withContainerListener } from "./container-listener.ts";
import type { FirstUser } from "./security/first-users.ts";
import { testSecurityEntries, type TestSecurity } from "./security/test-security.ts";

/** Options for starting a broker in this process. */
export interface BrokerOptions {
  /** Path of the data directory, created if missing. Without one, data is kept in memory. */
  readonly dataDir?: string;
  /** Keeps all data in memory, even if `config` sets a data directory. */
  readonly memory?: boolean;
  /**
   * Port to listen on; 0 selects a free port. Default: 0, or the port of `listeners` in `config`.
   */
  readonly port?: number;
  /** Host to listen on. Default: 127.0.0.1, and ::1 if available. */
  readonly host?: string;
  /** Broker configuration with Kafka's keys, for example `{ "num.partitions": 3 }`. */
  readonly config?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Configuration keys with their sources, for error messages. `config` overrides them. As in a
   * properties file, a plug-in's key causes only a warning.
   */
  readonly configEntries?: readonly ConfigEntry[];
  /** Users and ACLs for a test. Clients must authenticate, over loopback and without TLS. */
  readonly security?: TestSecurity | undefined;
  readonly firstUser?: FirstUser | undefined;
  /** Allows listening on a non-loopback address without TLS or without authentication. */
  readonly insecureListen?: boolean;
  readonly logger?: Logger;
  /**
   * Runtime to use. Defaults to the real one. In memory mode, the broker does not use the real
   * disk.
   */
  readonly runtime?: Runtime;
}

/** Logs the warnings about a configuration. */
export function logConfigWarnings({ notes, exposures }: ParsedBrokerConfig, logger: Logger): void {
  for (const note of notes) advise({ logger }, "NARU_CONFIGURATION", note);
  for (const exposure of exposures) advise({ logger }, "NARU_INSECURE_LISTENER", exposure);
}

/** Merges and validates the settings. Throws a ConfigError that lists every problem. */
export function readBrokerOptions(options: BrokerOptions): ParsedBrokerConfig {
  const parsed = readOptions(options, { name: "PLAINTEXT", port: 0 });
  return withContainerListener(parsed, options.insecureListen);
}

/** Like `readBrokerOptions`, for a controller-only process. */
export function readControllerOptions(options: BrokerOptions): ParsedBrokerConfig {
  const config = { ...options.config, "process.roles": "controller" };
  return readOptions({ ...options, config }, { name: "CONTROLLER", port: 9093 });
}

/** Returns whether the node keeps its data in memory. */
export function usesMemory(options: BrokerOptions): boolean {
  return (
    options.memory ?? (options.dataDir === undefined && !setsKey(options, "log.dirs", "log.dir"))
  );
}

/** Whether the options set any of the configuration keys. */
function setsKey({ config = {}, configEntries = [] }: BrokerOptions, ...keys: string[]): boolean {
  return keys.some((key) => key in config || configEntries.some((entry) => entry.key === key));
}

/** Resolves the placeholders of `config.providers` from this machine's files and environment. */
export function resolvePlaceholders(entries: readonly ConfigEntry[]): readonly ConfigEntry[] {
  return resolveConfigProviders(entries, {
    readFile: readWholeFile,
    variable: environmentVariable,
  });
}

/** The default name and port of the listener that the `host` and `port` options configure. */
interface DefaultListener {
  readonly name: string;
  readonly port: number;
}

function readOptions(options: BrokerOptions, listener: DefaultListener): ParsedBrokerConfig {
  const parsed = parseBrokerConfig(resolvePlaceholders(entriesOf(options, listener)));
  if (options.host === undefined && (options.port !== undefined || !setsKey(options, "listeners")))
    return onBothLoopbackAddresses(parsed);

  const { listeners, controllerListeners } = parsed.listeners;
  const insecureListeners = [...listeners, ...controllerListeners].filter(
    (endpoint) => !isLoopbackHost(endpoint.host) && !isSecure(parsed, endpoint),
  );
  if (insecureListeners.length > 0 && options.insecureListen !== true)
    throw insecureListenersError(insecureListeners);
  // A test's own runtime usually has a simulated network.
  if (options.runtime !== undefined) return parsed;
  const exposures = insecureListeners.map(
    (each) => `${describeRisk(each)} Use this listener only on a trusted network.`,
  );
  return { ...parsed, exposures };
}

/** Binds the default listener to ::1 too, for clients of `localhost`. It advertises 127.0.0.1. */
function onBothLoopbackAddresses(parsed: ParsedBrokerConfig): ParsedBrokerConfig {
  const bindToLocalhost = (endpoint: Endpoint): Endpoint => ({
    ...endpoint,
    bindHost: "localhost",
  });
  const listeners = parsed.listeners.listeners.map(bindToLocalhost);
  const controllerListeners = parsed.listeners.controllerListeners.map(bindToLocalhost);
  return { ...parsed, listeners: { ...parsed.listeners, listeners, controllerListeners } };
}

/** Whether a listener uses TLS and authenticates its clients. */
function isSecure(settings: ParsedBrokerConfig, endpoint: Endpoint): boolean {
  const { securityProtocol } = endpoint;
  if (securityProtocol === "SASL_SSL") return true;
  return securityProtocol === "SSL" && clientAuthOf(settings, endpoint) === "required";
}

/** Collects the config entries in order of precedence. A later entry overrides an earlier one. */
function entriesOf(options: BrokerOptions, listener: DefaultListener): ConfigEntry[] {
  const { configEntries = [], config = {}, dataDir, port, host } = options;
  const entries: ConfigEntry[] = [
    ...(options.security === undefined ? [] : testSecurityEntries(options.security)),
    ...configEntries,
  ];
  for (const [key, value] of Object.entries(config)) {
    entries.push({ key, value: String(value), source: "config" });
  }
  if (dataDir !== undefined) entries.push({ key: "log.dirs", value: dataDir, source: "dataDir" });
  const hasAddress = port !== undefined || host !== undefined;
  if (hasAddress || !entries.some(({ key }) => key === "listeners")) {
    const source = port === undefined ? "host" : "port";
    const value = `${listener.name}://${addressOf(host ?? "127.0.0.1", port ?? listener.port)}`;
    entries.push({ key: "listeners", value, source });
  }
  return entries;
}

/** Returns `host:port`, with brackets around an IPv6 address. */
export function addressOf(host: string, port: number): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

function describeRisk({ listenerName, host, port, securityProtocol }: Endpoint): string {
  return (
    `${listenerName}://${host}:${port} can be reached from other machines, and there is no ` +
    (securityProtocol === "SASL_PLAINTEXT"
      ? "TLS: passwords and records can be read in transit."
      : "authentication: every client can read and write everything.")
  );
}

function insecureListenersError(insecureListeners: readonly Endpoint[]): ConfigError {
  return new ConfigError(
    insecureListeners.map((endpoint) => ({
      key: "listeners",
      source: "listeners",
      problem:
        `${describeRisk(endpoint)} ` +
        "Listen on localhost, use --secure (SASL_SSL, or SSL with ssl.client.auth=required), or set " +
        "--insecure-listen (in code: insecureListen: true).",
    })),
  );
}
