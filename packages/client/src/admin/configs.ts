import type { DescribeConfigsResponseDescribeConfigsResourceResult as DescribedConfig } from "@naru/protocol/messages/describe-configs";
import type { Cluster } from "../cluster/cluster.ts";
import { ANY_BROKER } from "./calls/routing.ts";
import { configOwner, type ConfigResource } from "./configs/config-resources.ts";
import { requestConfigs } from "./configs/describe-configs.ts";
import { outcomeOf, type Outcome } from "./outcome.ts";

export interface ResourceConfigs extends Outcome {
  readonly configs: readonly DescribedConfig[];
}

/** Describes the configuration of topics, brokers or groups, with the source of each value. */
export async function describeConfigs(
  cluster: Cluster,
  resources: readonly ConfigResource[],
): Promise<ResourceConfigs[]> {
  const owners = (await configOwner.find(cluster, resources, 1)) as readonly number[];
  const owner = owners.find((nodeId) => nodeId !== ANY_BROKER) ?? ANY_BROKER;
  const response = await requestConfigs(cluster, owner, resources, { includeSynonyms: true });
  return response.results.map((result) => ({
    ...outcomeOf(result.resourceName, result.errorCode, result.errorMessage),
    configs: result.configs,
  }));
}
