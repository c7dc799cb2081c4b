import type { KafkaOptions } from "@naru/client";
import type { RestClient } from "@naru/schema-registry/tools";
import { REGISTRY_PORT } from "./schema-options.ts";

/**
 * Returns the client options for --schema-registry and --command-config. Without registry settings
 * in the file, an HTTPS registry on a broker's host gets the Kafka credentials and trust store.
 */
export function registryConnection(
  urlFlag: string | undefined,
  { schemaRegistry, ssl, sasl, bootstrapServers = [] }: KafkaOptions,
): ConstructorParameters<typeof RestClient>[0] {
  if (schemaRegistry !== undefined)
    return { ...schemaRegistry, ...(urlFlag !== undefined && { url: urlFlag }) };
  const url = urlFlag ?? `${ssl ? "https" : "http"}://localhost:${REGISTRY_PORT}`;
  const host = /^https:\/\/([^/@,]+?)(:\d+)?\/?$/.exec(url)?.[1];
  const isOnBroker = String(bootstrapServers)
    .split(",")
    .some((server) => server.trim().replace(/:\d+$/, "") === host);
  if (!isOnBroker) return { url };
  return {
    url,
    ...(typeof ssl === "object" && { ssl }),
    ...(sasl !== undefined &&
      "password" in sasl && { basicAuthUserInfo: `${sasl.username}:${sasl.password}` }),
  };
}
