import { camelCase, optionsInterface, referenceTable, stateLegend } from "@naru/config";
import { streamsConfigs } from "./streams-configs.ts";

/** `src/generated/options.ts`: an interface, so that an editor shows each option's meaning. */
export function optionsSource(): string {
  return [
    "// Generated from src/options/streams-configs.ts by `npm run gen`. Edit that file, " +
      "not this one.\n",
    "/** Kafka Streams configuration keys, in camel case. */",
    optionsInterface("StreamsKeyOptions", streamsConfigs),
  ].join("\n");
}

/** `docs/reference/configs-streams.md`. */
export function streamsConfigsPage(): string {
  return [
    "<!-- Generated from packages/streams/src/options/streams-configs.ts. -->\n",
    "# Streams configuration\n",
    "The options of `new KafkaStreams(kafka, builder, { ... })`. See [the " +
      "guide](../guides/streams.md). Like Java's key prefixes, the `consumer`,",
    "`producer` and `topic` options take [consumer](configs-consumer.md), " +
      "[producer](configs-producer.md) and internal",
    "[topic](configs-topic.md) settings. Any other key is rejected.\n",
    ...stateLegend,
    "",
    ...referenceTable(streamsConfigs, {
      head: "in code",
      cell: (_, key) => `\`${camelCase(key)}\``,
    }),
    "",
  ].join("\n");
}
