import {
  camelCase,
  ConfigError,
  judgeProperties,
  type ConfigEntry,
  type ConfigProblem,
  type ConfigTable,
} from "@naru/config";
import { securityOptions } from "@naru/connection";
import { advise } from "@naru/runtime";
import { stderrLogger, storeFileReader } from "@naru/runtime/node";
import type { KafkaOptions } from "../kafka-options.ts";
import { clientConfigs } from "../options/client-configs.ts";
import { commonConfigs } from "../options/common-configs.ts";
import { consumerConfigs } from "../options/consumer-configs.ts";
import { producerConfigs } from "../options/producer-configs.ts";
import type { FileOptions, WithStreamsSide } from "./file-options.ts";
import { withoutOverridden } from "./without-overridden.ts";
import { registryProperties } from "./registry-settings.ts";

/** Settings under Kafka's names, grouped by client type. */
export interface FileSettings {
  readonly common: readonly ConfigEntry[];
  /** Producer settings, which override the common settings. */
  readonly producer: readonly ConfigEntry[];
  readonly consumer: readonly ConfigEntry[];
  /** The connection settings of Kafka Streams. */
  readonly streams?: readonly ConfigEntry[];
  /** Errors and ignored settings found while reading the file. */
  readonly problems?: readonly ConfigProblem[];
  readonly notes?: readonly string[];
}

type Options = Readonly<Record<string, unknown>>;

/** Java's string and byte serializers, which match the default handling and need no serde. */
const PLAIN_SERDE = /^org\.apache\.kafka\.common\.serialization\.(String|Byte\w*)(Des|S)erializer$/;

const allConfigs: ConfigTable = { ...commonConfigs, ...producerConfigs, ...consumerConfigs };
const configsByClientType = { producer: producerConfigs, consumer: consumerConfigs };

/** Converts settings to the options of `Kafka`. Throws a ConfigError that lists all problems. */
export function kafkaOptionsOf(
  settings: FileSettings,
  options: WithStreamsSide<FileOptions>,
): KafkaOptions {
  const problems = [...(settings.problems ?? [])];
  const notes = new Set(settings.notes);
  const properties = registryProperties(
    { common: settings.common, clients: clientEntries(settings, options.side) },
    notes,
  );

  const read = (table: ConfigTable, entries: readonly ConfigEntry[]): Options => {
    const remainingEntries = entries.filter(({ key }) => !Object.hasOwn(properties, key));
    const validated = judgeProperties(
      table,
      withoutOverridden(withoutEmptySecurity(remainingEntries), options),
    );
    problems.push(...validated.problems);
    for (const note of validated.notes) notes.add(note);
    return validated.options;
  };

  const { side, logger = stderrLogger() } = options;
  const common = read(allConfigs, settings.common);

  const optionsFor = (name: "producer" | "consumer"): ClientTypeOptions => {
    if (side !== undefined && side !== name) return { options: {}, shared: {} };
    const table = configsByClientType[name];
    const clientOptions = read({ ...commonConfigs, ...table }, settings[name]);
    return {
      options: pickKeys(table, { ...common, ...clientOptions }),
      // A setting made for only the producer or the consumer must not apply to the other.
      shared: { ...common, ...(side === name ? clientOptions : omitKeys(table, clientOptions)) },
    };
  };

  const [producer, consumer] = [optionsFor("producer"), optionsFor("consumer")];

  const findings = { problems, notes };
  let shared = mergeShared({ producer: producer.shared, consumer: consumer.shared }, findings);
  const { streams = [] } = settings;
  if (side === "streams") shared = { ...common, ...read(commonConfigs, streams) };
  else if (side === undefined) {
    shared = mergeShared({ producer: shared, streams: read(commonConfigs, streams) }, findings);
  }
  const { tls, sasl } = securityOf(shared, findings);

  if (problems.length > 0)
    throw new ConfigError(problems.map((each) => withLocation(each, settings)));

  for (const note of notes) advise({ logger }, "NARU_CONFIGURATION", note);
  return {
    ...pickKeys(clientConfigs, shared),
    ssl: options.ssl ?? tls,
    sasl: options.sasl ?? sasl,
    logger: options.logger,
    producer: producer.options,
    consumer: consumer.options,
    ...(Object.keys(properties).length > 0 && { schemaRegistry: { properties } }),
  };
}

function clientEntries(
  settings: FileSettings,
  side: WithStreamsSide<FileOptions>["side"],
): ConfigEntry[] {
  const clientTypes = side === undefined ? (["producer", "consumer", "streams"] as const) : [side];
  return clientTypes.flatMap((name) => settings[name] ?? []);
}

interface ClientTypeOptions {
  /** Default options for this client type. */
  readonly options: Options;
  /** Options that a `Kafka` object shares between producers and consumers. */
  readonly shared: Options;
}

/** An empty security setting counts as unset, as in `sasl.mechanism=${MECHANISM:}`. */
function withoutEmptySecurity(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const last = new Map(entries.map((entry) => [entry.key, entry]));
  return [...last.values()]
    .filter(({ key, value }) => value.trim() !== "" || !/^(?:sasl|ssl)\.(?!endpoint)/.test(key))
    .filter(isNotDefaultSerde);
}

function isNotDefaultSerde({ key, value }: ConfigEntry): boolean {
  return !/^(key|value)\.(de)?serializer$/.test(key) || !PLAIN_SERDE.test(value.trim());
}

/** Returns the options that are defined in `table`. */
function pickKeys(table: ConfigTable, options: Options): Options {
  const names = new Set(Object.keys(table).map(camelCase));
  return Object.fromEntries(Object.entries(options).filter(([name]) => names.has(name)));
}

/** Returns the options that are not defined in `table`. */
function omitKeys(table: ConfigTable, options: Options): Options {
  const names = new Set(Object.keys(table).map(camelCase));
  return Object.fromEntries(Object.entries(options).filter(([name]) => !names.has(name)));
}

/** Adds the file and line to a problem that names only its key. */
function withLocation(problem: ConfigProblem, settings: FileSettings): ConfigProblem {
  const { common, producer, consumer, streams = [] } = settings;
  const entry = [...common, ...streams, ...consumer, ...producer].findLast(
    ({ key }) => key === problem.key,
  );
  return entry === undefined ? problem : { source: entry.source, ...problem };
}

interface Findings {
  readonly problems: ConfigProblem[];
  readonly notes: Set<string>;
}

/** Merges the connection settings of two clients, which one `Kafka` object must share. */
function mergeShared(clients: Readonly<Record<string, Options>>, findings: Findings): Options {
  const [a, b] = Object.keys(clients);
  const [first = {}, second = {}] = Object.values(clients);
  const differing = Object.keys(first).filter(
    (name) => name in second && String(first[name]) !== String(second[name]),
  );
  for (const name of differing) {
    const conflict = `${a} and ${b} differ in ${name}, but a Kafka instance uses one value for both.`;
    if (name === "clientId") findings.notes.add(`${conflict} The ${a}'s value is used.`);
    else {
      const advice = `Create two instances, one with { side: "${a}" } and one with { side: "${b}" }.`;
      findings.problems.push({ key: name, problem: `${conflict} ${advice}` });
    }
  }
  return { ...second, ...first };
}

function securityOf(
  options: Options,
  { problems, notes }: Findings,
): Partial<ReturnType<typeof securityOptions>> {
  // An invalid setting is missing from `options`, and its default would cause a misleading error.
  if (problems.some(({ key }) => /(?:^|\.)(?:sasl\.|security\.protocol)/.test(key))) return {};
  try {
    return securityOptions(options, storeFileReader(), (note) => notes.add(note));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    problems.push(...error.problems);
    return {};
  }
}
