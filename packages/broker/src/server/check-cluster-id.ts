import { ConfigError } from "@naru/config";
import type { BrokerConfig } from "../config/broker-config.ts";

/** Throws a ConfigError if `naru.cluster.id` is set and differs from the ID that `owner` has. */
export function checkClusterId(
  { naruClusterId }: BrokerConfig,
  { owner, clusterId }: { readonly owner: string; readonly clusterId: string },
): void {
  if (naruClusterId === null || naruClusterId === clusterId) return;
  const problem =
    `naru.cluster.id (CLUSTER_ID) is ${naruClusterId}, but ${owner} belongs to cluster ` +
    `${clusterId}. If that is the intended cluster, change or remove the setting.`;
  throw new ConfigError([{ key: "naru.cluster.id", problem }]);
}
