import { brokerConfigGroups } from "../../packages/broker/src/config/broker-configs.ts";
import { groupConfigs } from "../../packages/broker/src/config/group-configs.ts";
import { topicConfigs } from "../../packages/broker/src/config/topic-configs.ts";
import { connectionConfigs } from "../../packages/client/src/options/common-configs.ts";
import { consumerConfigs } from "../../packages/client/src/options/consumer-configs.ts";
import { producerConfigs } from "../../packages/client/src/options/producer-configs.ts";
import { shareConsumerConfigs } from "../../packages/client/src/options/share-consumer-configs.ts";
import { camelCase, type ConfigDefinition } from "../../packages/config/src/index.ts";
import { securityConfigs } from "../../packages/connection/src/index.ts";
import * as registry from "../../packages/schema-registry/src/client/registry-configs.ts";
import { streamsConfigs } from "../../packages/streams/src/options/streams-configs.ts";
import { keyEntries, optionEntries } from "./entries.ts";
import { optionsOf } from "./option-types.ts";

const KEY_STATES_NOTE =
  "A key marked *Ignored* does not apply to Naru, which accepts the key and logs that it has no effect. " +
  "A key marked *Unsupported* is rejected unless it has its default value.";
const CONFIG_FILE_NOTE =
  "In a [Java configuration file](../guides/from-java.md#your-configuration), use an option's *key*.";

const serdeDefaults = new Set<string>(Object.keys(registry.serdeConfigs).map(camelCase));

/** The paragraphs of each page. */
const pages = {
  broker: [
    "# Broker configuration",
    "All broker settings, with Kafka's names and types. [A few defaults differ](../concepts/defaults.md#brokers).",
    "Set them in a properties file (`--config`) or with `--set key=value`.",
    "*Update mode* shows whether a setting can be updated at runtime, per broker or cluster-wide, or requires a restart.",
    KEY_STATES_NOTE,
    ...brokerConfigGroups.flatMap(({ title, configs }) => [
      `## ${title}`,
      ...keyEntries(configs, updateMode),
    ]),
  ],
  topic: [
    "# Topic configuration",
    "Each setting can be set when the topic is created, and changed later. Otherwise, the value of its broker key applies.",
    KEY_STATES_NOTE,
    "## Settings",
    ...keyEntries(topicConfigs, brokerKey),
  ],
  group: [
    "# Group configuration",
    "Each setting can be set per group, even before the group exists. Otherwise, the value of its broker key applies.",
    "A value must be within the broker's corresponding `group.consumer.min.` and `group.consumer.max.` limits.",
    KEY_STATES_NOTE,
    "## Settings",
    ...keyEntries(groupConfigs, brokerKey),
  ],
  client: [
    "# Client configuration",
    "The options of `new Kafka({ ... })`, and the keys of the file given to `--command-config`.",
    "[Producers](configs-producer.md) and [consumers](configs-consumer.md) inherit them, and can override those on their own page.",
    `${CONFIG_FILE_NOTE} ${KEY_STATES_NOTE}`,
    "## Options",
    ...optionEntries(optionsOf("KafkaOptions"), connectionConfigs),
    "## TLS and SASL",
    "These keys are for configuration files only. In code, use the [`ssl`](#ssl) and [`sasl`](#sasl) options.",
    ...keyEntries(securityConfigs),
  ],
  producer: [
    "# Producer configuration",
    "The options of `kafka.producer({ ... })`. Set defaults for all producers with `new Kafka({ producer: { ... } })`.",
    `${CONFIG_FILE_NOTE} ${KEY_STATES_NOTE}`,
    "## Options",
    ...optionEntries(optionsOf("ProducerOptions"), producerConfigs),
  ],
  consumer: [
    "# Consumer configuration",
    "The options of `kafka.consumer({ ... })`. For an option with a key, `new Kafka({ consumer: { ... } })` sets a default.",
    `${CONFIG_FILE_NOTE} ${KEY_STATES_NOTE}`,
    "## Options",
    ...optionEntries(optionsOf("ConsumerOptions"), consumerConfigs),
    "## Share consumer",
    "The options of `kafka.shareConsumer({ ... })`. Consumer defaults apply to these keys, except `group.id`.",
    ...optionEntries(optionsOf("ShareConsumerOptions"), shareConsumerConfigs),
  ],
  streams: [
    "# Streams configuration",
    "The options of `new KafkaStreams(kafka, builder, { ... })`. Any other option is rejected. See [the guide](../guides/streams.md).",
    "Like Java's key prefixes, the `consumer`, `producer` and `topic` options take " +
      "[consumer](configs-consumer.md), [producer](configs-producer.md) and internal [topic](configs-topic.md) settings.",
    KEY_STATES_NOTE,
    "## Options",
    ...optionEntries(optionsOf("StreamsOptions"), streamsConfigs),
  ],
  "schema-registry": [
    "# Schema registry client configuration",
    `See the [guide](../guides/schema-registry.md) for examples. ${KEY_STATES_NOTE}`,
    "## Connection",
    "These are options of `SchemaRegistryClient`. In a file, each key may have the prefix `schema.registry.`.",
    "Files also accept `schema.registry.ssl.*` and `request.header.*`. In code, use `ssl` and `headers`.",
    ...optionEntries(
      optionsOf("SchemaRegistryClientOptions").filter(({ name }) => !serdeDefaults.has(name)),
      registry.connectionConfigs,
    ),
    "## Serdes",
    "These are options of `avro`, `protobuf` and `jsonSchema`. Only `protobuf` has `message`.",
    "The client also accepts the options that have a key, as defaults for its serdes.",
    ...optionEntries(optionsOf("ProtobufOptions"), registry.serdeConfigs),
  ],
} as const satisfies Record<string, readonly string[]>;

/** Returns the text of `docs/reference/configs-NAME.md`. */
export function configPage(name: keyof typeof pages): string {
  const header =
    "<!-- Generated by tools/config-pages from the configuration tables and option types. -->";
  return `${[header, ...pages[name]].join("\n\n")}\n`;
}

function brokerKey({ brokerKey: key }: ConfigDefinition & { readonly brokerKey: string | null }) {
  return { "Broker key": key === null ? undefined : `\`${key}\`` };
}

function updateMode({ dynamic = "read-only", dynamicOnly }: ConfigDefinition) {
  const modes = {
    "read-only": "requires restart",
    "per-broker": "per broker",
    "cluster-wide": dynamicOnly ? "dynamically only" : "cluster-wide",
  };
  return { "Update mode": modes[dynamic] };
}
