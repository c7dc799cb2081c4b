import { brokerConfigs } from "@naru/broker/tools";
import { ConfigError, parseProperties, type ConfigEntry } from "@naru/config";
import { messageOf } from "@naru/runtime";
import { isBitnamiVariable } from "./images/bitnami-variables.ts";
import type { Environment } from "./images/image-context.ts";
import { jaasPathIn } from "./images/jaas-entries.ts";

export type { Environment };

const BITNAMI_PREFIX = "KAFKA_CFG_";
const SECRETS_DIRECTORY = "/etc/kafka/secrets";
const CLUSTER_ID = /^(KAFKA_(KRAFT_)?)?CLUSTER_ID$/;
const JVM_VARIABLE = /^KAFKA_(VERSION|HOME|(\w+_)?OPTS|JMX_\w+|(TOOLS_)?LOG4J_\w+)$/;
/** Variables with commands that the image's entry point runs, and the variable that each sets. */
const commandVariables: Readonly<Record<string, string>> = {
  KAFKA_NODE_ID_COMMAND: "KAFKA_CFG_NODE_ID",
  KAFKA_BROKER_ID_COMMAND: "KAFKA_CFG_BROKER_ID",
  BROKER_ID_COMMAND: "KAFKA_CFG_BROKER_ID",
  KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND: "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
};
/** Kubernetes sets these as NAME=VALUE for each service whose name starts with `kafka`. */
const SERVICE_VARIABLE = /^\w+_(SERVICE_HOST=|SERVICE_PORT\w*=|PORT_\d+_\w+=|PORT=(tcp|udp|sctp):)/;

/** Converts variables to settings, as the images of Apache, Confluent and Bitnami do. */
export function environmentEntries(
  environment: Environment,
  readText: (path: string) => Promise<string>,
): Promise<ConfigEntry[]> {
  return Promise.all(mappedEntries(environment).map((entry) => withSecret(entry, readText)));
}

/** Returns warnings about variables that do not have the effect that they have in a Kafka image. */
export function environmentWarnings(
  environment: Environment,
  { configFromEnv, secure = false }: { readonly configFromEnv: boolean; readonly secure?: boolean },
): string[] {
  const entries = mappedEntries(environment);
  if (!configFromEnv) {
    const names = entries.filter(isBrokerSetting).map(({ source }) => source);
    if (names.length === 0) return [];
    return [
      `Ignoring broker settings in the environment: ${names.join(", ")}. Add --config-from-env to apply them.`,
    ];
  }

  const warnings: string[] = [];
  const ignored = Object.keys(environment).filter((name) => isIgnored(name, environment));
  if (ignored.length > 0)
    warnings.push(`These variables do not apply to Naru's broker: ${ignored.sort().join(", ")}.`);

  const overriddenBySecure = Object.keys(environment).filter(
    (name) =>
      isBitnamiVariable(name) ||
      (name === "KAFKA_OPTS" && !ignored.includes(name) && environment[name]),
  );
  if (secure && overriddenBySecure.length > 0)
    warnings.push(
      `--secure has its own users and certificates, so these variables are not applied: ${overriddenBySecure.join(", ")}.`,
    );

  for (const [name, result] of Object.entries(commandVariables)) {
    if (environment[name] && environment[result] === undefined)
      warnings.push(
        `${name} is not applied, because only the image's entry point runs it. Set ${result}.`,
      );
  }
  if (entries.some(({ key }) => key === "zookeeper.connect")) {
    warnings.push(
      "Naru does not use ZooKeeper, so brokers that share zookeeper.connect do not form a cluster. " +
        "For several brokers, set KAFKA_PROCESS_ROLES and KAFKA_CONTROLLER_QUORUM_VOTERS.",
    );
  }

  return warnings;
}

/** Whether an image applies a variable that Naru skips. Unknown keys have their own warning. */
function isIgnored(name: string, environment: Environment): boolean {
  if (!environment[name] || name === "KAFKA_HOME" || name === "KAFKA_VERSION") return false;
  if (name === "KAFKA_OPTS") return jaasPathIn(environment) === undefined;
  return JVM_VARIABLE.test(name) || name === "ALLOW_PLAINTEXT_LISTENER";
}

function isBrokerSetting({ key, source }: ConfigEntry): boolean {
  // Unrelated software also sets CLUSTER_ID.
  if (source === "CLUSTER_ID") return false;
  return Object.hasOwn(brokerConfigs, key) || key.startsWith("listener.name.");
}

/** Bitnami's variables come last, so they take precedence. */
function mappedEntries(environment: Environment): ConfigEntry[] {
  const rank = (name: string): number => Number(name.startsWith(BITNAMI_PREFIX));
  const names = Object.keys(environment).filter((name) => /^(KAFKA_.|CLUSTER_ID$)/.test(name));
  return names
    .sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))
    .flatMap((source) => {
      const value = environment[source] ?? "";
      if (CLUSTER_ID.test(source))
        return value === "" ? [] : { key: "naru.cluster.id", value, source };
      if (/^KAFKA_CREATE_TOPICS(_SEPARATOR)?$/.test(source))
        return topicEntries(source, environment);
      if (JVM_VARIABLE.test(source) || SERVICE_VARIABLE.test(`${source}=${value}`)) return [];
      if (isBitnamiVariable(source) || Object.hasOwn(commandVariables, source)) return [];
      const key = keyOf(source);
      // Compose passes an undefined variable as an empty one, which must not disable authorization.
      if (key === "authorizer.class.name" && value.trim() === "") return [];
      return { key, value: unescapeValue(value), source };
    });
}

/** Reads the topic list of the wurstmeister/kafka image, which may have its own separator. */
function topicEntries(source: string, environment: Environment): ConfigEntry[] {
  const { KAFKA_CREATE_TOPICS: list, KAFKA_CREATE_TOPICS_SEPARATOR: separator } = environment;
  if (source !== "KAFKA_CREATE_TOPICS" || !list) return [];
  return [{ key: "naru.create.topics", value: list.replaceAll(separator || ",", ","), source }];
}

function keyOf(name: string): string {
  const key = name
    .replace(/^KAFKA_(CFG_)?/, "")
    .toLowerCase()
    .replaceAll(/_{1,3}/g, ({ length }) => [".", "_", "-"][length - 1]!);
  if (!name.startsWith(BITNAMI_PREFIX)) return key;
  return key.replace(/^(listener\.name\.sasl)\.(ssl|plaintext)\./, "$1_$2.");
}

/** The images write values into a properties file, which interprets backslashes. */
function unescapeValue(value: string): string {
  const isWindowsPath = process.platform === "win32" && /^([a-z]:|\.\.?|\\)\\/i.test(value);
  if (isWindowsPath) return value;

  return parseProperties(`key=${value.replaceAll(/(?<![\\\r])\r?\n/g, "\\n")}`)[0]?.value ?? "";
}

/** Resolves the variables that name a key store or a password file in the secrets directory. */
async function withSecret(
  entry: ConfigEntry,
  readText: (path: string) => Promise<string>,
): Promise<ConfigEntry> {
  const { key, value, source } = entry;
  const [, prefix, kind] =
    /^(ssl\.(?:keystore|truststore|key))\.(filename|credentials)$/.exec(key) ?? [];
  if (prefix === undefined) return entry;
  const path = `${SECRETS_DIRECTORY}/${value}`;
  if (kind === "filename") return { key: `${prefix}.location`, value: path, source };
  try {
    return { key: `${prefix}.password`, value: (await readText(path)).trim(), source };
  } catch (cause) {
    const problem = `Expected the name of a password file in ${SECRETS_DIRECTORY}: ${messageOf(cause)}`;
    throw new ConfigError([{ key, source, problem }], { cause });
  }
}
