import { camelCase, type ConfigTable } from "@naru/config";
import { clientConfigs } from "./client-configs.ts";

/** Returns the connection options of a `Kafka` that a producer's or consumer's table also has. */
export function inheritedOptions(options: object, table: ConfigTable): object {
  const keys = Object.keys(clientConfigs).filter((key) => key in table);
  const names = new Set<string>(keys.map(camelCase));
  return Object.fromEntries(Object.entries(options).filter(([name]) => names.has(name)));
}
