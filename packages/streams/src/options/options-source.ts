import { optionsInterface } from "@naru/config";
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
