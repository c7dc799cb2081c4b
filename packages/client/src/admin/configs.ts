import type { DescribeConfigsResponseDescribeConfigsResourceResult as DescribedConfig } from "@naru/protocol/messages/describe-configs";
import type { Cluster } from "../cluster/cluster.ts";
import { ANY_BROKER, requestAt } from "./calls/routing.ts";
import { configOwner, resourceTypes, type ConfigResource } from "./configs/config-resources.ts";
import { describeConfigsCall } from "./configs/describe-configs.ts";
import { outcomeOf, type Outcome } from "./outcome.ts";

export interface ResourceConfigs extends Outcome {
  readonly configs: readonly DescribedConfig[];
}

/** Describes the configuration of topics, brokers or groups, with the source of each value. */
export async function describeConfigs(
  cluster: Cluster,
  resources: readonly ConfigResource[],
): Promise<ResourceConfigs[]> {
  const request = {
    resources: resources.map((resource) => ({
      resourceType: resourceTypes[resource.type],
      resourceName: resource.name,
      configurationKeys: null,
    })),
    includeSynonyms: true,
  };
  const owners = (await configOwner.find(cluster, resources, 1)) as readonly number[];
  const owner = owners.find((nodeId) => nodeId !== ANY_BROKER) ?? ANY_BROKER;
  const response = await requestAt(cluster, owner, describeConfigsCall, request);
  return response.results.map((result) => ({
    ...outcomeOf(result.resourceName, result.errorCode, result.errorMessage),
    configs: result.configs,
  }));
}
