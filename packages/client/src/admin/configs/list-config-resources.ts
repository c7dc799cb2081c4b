import { apis } from "@naru/protocol";
import { listConfigResourcesCall } from "@naru/protocol/messages/list-config-resources";
import type { Cluster } from "../../cluster/cluster.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import { nameOf } from "../calls/wire-names.ts";
import { resourceTypes, type ConfigResource } from "./config-resources.ts";

/**
 * Lists the configuration resources of the given types, or of all types. Brokers before Kafka 4.1
 * support only `clientMetrics`, and any other query rejects with UNSUPPORTED_VERSION.
 */
export async function listConfigResources(
  cluster: Cluster,
  types: readonly ConfigResource["type"][],
): Promise<ConfigResource[]> {
  const isMetricsOnly = types.length === 1 && types[0] === "clientMetrics";
  const listCall = {
    ...listConfigResourcesCall,
    api: { ...apis.ListConfigResources, minVersion: isMetricsOnly ? 0 : 1 },
  };
  const response = await cluster.requestAny(listCall, {
    resourceTypes: isMetricsOnly ? [] : types.map((type) => resourceTypes[type]),
  });
  throwErrorOf("resources", response);
  return response.configResources.flatMap(({ resourceType, resourceName }) => {
    const type = nameOf(resourceTypes, resourceType);
    const isRequested = type !== "unknown" && (types.length === 0 || types.includes(type));
    return isRequested ? [{ type, name: resourceName }] : [];
  });
}
