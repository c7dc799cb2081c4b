import { optionsInterface } from "@naru/config";
import { clientConfigs } from "./client-configs.ts";
import { consumerConfigs } from "./consumer-configs.ts";
import { producerConfigs } from "./producer-configs.ts";
import { shareConsumerConfigs } from "./share-consumer-configs.ts";

/**
 * Returns the source of `src/generated/options.ts`, which declares the options as interfaces. Types
 * derived from the tables are equivalent, but editors show no doc comments for them.
 */
export function optionsSource(): string {
  return [
    "// Generated from the tables in src/options by `npm run gen`. Edit those files, not " +
      "this one.\n",
    "/** Options for connecting to a cluster. */",
    optionsInterface("ClientKeyOptions", clientConfigs),
    "/** Producer options for batching, delivery and retries. */",
    optionsInterface("ProducerOptions", producerConfigs),
    "/** Consumer options for fetching, offset commits and group membership. */",
    optionsInterface("ConsumerKeyOptions", consumerConfigs),
    "/** Share consumer options for fetching, locks and acknowledgements. */",
    optionsInterface("ShareConsumerKeyOptions", shareConsumerConfigs),
  ].join("\n");
}
