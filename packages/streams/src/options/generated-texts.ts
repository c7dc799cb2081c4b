import { camelCase, optionsInterface, referenceTable, stateLegend } from "@naru/config";
import { streamsConfigs } from "./streams-configs.ts";

/** `src/generated/options.ts`: an interface, so that an editor shows each option's meaning. */
export function optionsSource(): string {
  return [
    "// Generated from src/options/streams-configs.ts by `npm run gen`: change that file, not this one.\n",
    "/** The keys of Kafka Streams, in camel case. */",
    optionsInterface("StreamsKeyOptions", streamsConfigs),
  ].join("\n");
}

/** `docs/reference/configs-streams.md`. */
export function streamsConfigsPage(): string {
  return [
    "<!-- Generated from packages/streams/src/options/streams-configs.ts. -->\n",
    "# Streams configuration\n",
    "The options of `new KafkaStreams(kafka, builder, { ... })`; see [the guide](../guides/streams.md). Beside them, `consumer` and",
    "`producer` take the keys of a [consumer](configs-consumer.md) and a [producer](configs-producer.md), and `topic` those of internal",
    "[topics](configs-topic.md), as Java's prefixes do. Any other key is refused.\n",
    ...stateLegend,
    "",
    ...referenceTable(streamsConfigs, {
      head: "in code",
      cell: (_, key) => `\`${camelCase(key)}\``,
    }),
    "",
  ].join("\n");
}
