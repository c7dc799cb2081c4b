import type { BrokerConnection } from "@naru/connection";
import { apis } from "@naru/protocol";
import { describeConfigsCall } from "@naru/protocol/messages/describe-configs";
import {
  controllerSettingKeys,
  type ControllerSettings,
} from "../../config/controller-settings.ts";
import { configSources } from "../../config/describe-configs.ts";
import { configResourceTypes } from "../../metadata/configs-image.ts";
import type { ControllerAddress } from "./controller-address.ts";
import { isApacheKafka } from "./find-quorum.ts";

/** Requests the settings of a Naru controller. Resolves to undefined if they are not available. */
export async function describeSettings(
  connection: BrokerConnection,
  nodeId: number,
): Promise<ControllerSettings | undefined> {
  // Skip Apache Kafka's controllers, because they hide super.users.
  if (isApacheKafka(connection) || !connection.versions.has(apis.DescribeConfigs.key))
    return undefined;

  const resource = {
    resourceType: configResourceTypes.BROKER,
    resourceName: String(nodeId),
    configurationKeys: controllerSettingKeys,
  };
  const request = { resources: [resource], includeSynonyms: true, includeDocumentation: false };
  const [result] = (await connection.request(describeConfigsCall, request)).results;
  if (result?.errorCode !== 0) return undefined;

  const entries = result.configs
    .flatMap(({ synonyms }) => synonyms)
    .filter(({ source }) => source === configSources.STATIC_BROKER_CONFIG)
    .map(({ name, value }) => [name, value ?? ""] as const);
  return Object.fromEntries(entries);
}

/** Calls `describeSettings` on a connection of its own. */
export async function requestSettings(
  address: ControllerAddress,
  nodeId: number,
): Promise<ControllerSettings | undefined> {
  const connection = await address.connect();
  return await describeSettings(connection, nodeId).finally(() => connection.close());
}
