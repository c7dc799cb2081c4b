import { everyGoalSetting } from "../goals/settings.ts";

/** Configuration values by key. */
export type Values = Readonly<Record<string, string>>;

const defaultsOf = (...targetScopes: readonly string[]): Values =>
  Object.fromEntries(
    everyGoalSetting
      .filter(({ scope, key }) => targetScopes.includes(scope) && key !== "replication.factor")
      .map((setting) => [setting.key, setting.default]),
  );

const javaDefaults = {
  ...defaultsOf("producer", "consumer"),
  "max.in.flight.requests.per.connection": "5",
  "request.timeout.ms": "30000",
  "group.protocol": "classic",
};
/** Frameworks commit offsets themselves. */
const frameworkDefaults = { ...javaDefaults, "enable.auto.commit": "false" };
const broker = {
  "offsets.topic.replication.factor": "3",
  "transaction.state.log.replication.factor": "3",
  "transaction.state.log.min.isr": "2",
};

/** The programs that a file can configure, each with the defaults that a review may assume. */
export const fileKinds = {
  client: {
    title: "client properties, with the defaults of Kafka 4's Java client",
    defaults: javaDefaults,
  },
  spring: {
    title: "a Spring Boot file, with the defaults of Kafka 4",
    defaults: frameworkDefaults,
  },
  streams: {
    title: "Kafka Streams properties, with the defaults of Kafka 4",
    defaults: { ...frameworkDefaults, ...defaultsOf("streams"), "linger.ms": "100" },
  },
  connect: {
    title: "Kafka Connect properties, with the defaults of Kafka 4",
    defaults: {
      ...frameworkDefaults,
      "enable.idempotence": "false",
      "max.in.flight.requests.per.connection": "1",
    },
  },
  librdkafka: {
    title: "librdkafka properties, with the defaults of librdkafka 2",
    defaults: {
      ...javaDefaults,
      "enable.idempotence": "false",
      "max.in.flight.requests.per.connection": "1000000",
      "batch.size": "1000000",
      "isolation.level": "read_committed",
      "enable.auto.offset.store": "true",
    },
  },
  broker: {
    title: "broker properties, with the defaults of Apache Kafka 4",
    defaults: { ...broker, ...defaultsOf("topic", "broker") },
  },
  zookeeper: {
    title: "properties of a broker in ZooKeeper mode, with the defaults of Apache Kafka 3",
    defaults: {
      ...broker,
      ...defaultsOf("topic", "broker"),
      "num.recovery.threads.per.data.dir": "1",
    },
  },
  // The remaining kinds depend on a second file or an old version, so fewer defaults are known.
  "broker-only": {
    title: "broker properties. The controllers' files also set topic defaults",
    defaults: broker,
  },
  controller: {
    title: "controller properties. The brokers' files also set topic defaults",
    defaults: {},
  },
  connector: { title: "connector properties. The worker's file sets the defaults", defaults: {} },
  scala: { title: "properties of the Scala clients, which Kafka 2.0 removed", defaults: {} },
} as const satisfies Record<string, { title: string; defaults: Values }>;

/** The program that a file configures. */
export type FileKind = keyof typeof fileKinds;

/** Maps librdkafka's keys to those of the Java client. */
export const librdkafkaAliases: ReadonlyMap<string, string> = new Map([
  ["request.required.acks", "acks"],
  ["queue.buffering.max.ms", "linger.ms"],
  ["message.send.max.retries", "retries"],
  ["compression.codec", "compression.type"],
  ["max.in.flight", "max.in.flight.requests.per.connection"],
  ["fetch.wait.max.ms", "fetch.max.wait.ms"],
]);

/** Keys that identify a kind of file. The first match wins. */
const signatures: readonly (readonly [FileKind, RegExp])[] = [
  ["spring", /^spring\.(kafka|profiles|config|cloud|application)\./i],
  ["connector", /^connector\.class$/],
  ["connect", /^((key|value)\.converter|clusters|offset\.storage\..*)$/],
  ["broker", /^((node|broker)\.id|process\.roles|log\.dirs|offsets\.topic\..*)$/],
  ["scala", /^(producer\.type|serializer\.class)$/],
  ["librdkafka", /^(metadata\.broker\.list|sasl\.(mechanisms|username)|ssl\.ca\.location)$/],
  ["librdkafka", /^(queued?\.(buffering|min\.messages)|enable\.(auto\.offset|partition\.eof))/],
  ["librdkafka", /^(message\.timeout\.ms|batch\.num\.messages|statistics\.interval\.ms)$/],
];

/** Infers the program that a properties file configures from its keys, and then from its name. */
export function fileKindOf(name: string, values: Values): FileKind {
  const keys = Object.keys(values);
  const roles = values["process.roles"]?.trim();
  if (roles === "broker") return "broker-only";
  if (roles === "controller") return "controller";

  const [kind] = signatures.find(([, pattern]) => keys.some((key) => pattern.test(key))) ?? [];
  if (kind === "broker" && "zookeeper.connect" in values) return "zookeeper";
  return kind ?? likelyKind(name, keys);
}

function likelyKind(name: string, keys: readonly string[]): FileKind {
  // Kafka Streams uses serdes, so a serializer indicates a plain client.
  const hasSerializer = keys.some((key) => /^value\.(de)?serializer$/.test(key));
  if (keys.includes("application.id") && !hasSerializer) return "streams";
  if (keys.some((key) => librdkafkaAliases.has(key)) && !hasSerializer) return "librdkafka";
  if (keys.includes("bootstrap.servers")) return "client";
  if (keys.includes("zookeeper.connect")) return keys.includes("group.id") ? "scala" : "zookeeper";
  return /(^|[/\\])server\.properties$/i.test(name) ? "broker" : "client";
}
