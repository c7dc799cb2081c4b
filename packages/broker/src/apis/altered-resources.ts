import { codeOf, type ApiError } from "@naru/protocol";
import { advise } from "@naru/runtime";

import {
  brokerNameError,
  cordonsError,
  type BrokerConfigScope,
} from "../config/alter-broker-configs.ts";
import type { AlterResult, ConfigUpdate } from "../config/alter-configs.ts";
import { listenerConfigBase, type BrokerConfigLayers } from "../config/config-layers.ts";
import { isStoreKey } from "../config/listener-config.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { configAuthorizationError, type Caller } from "../security/access.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "nodeId" | "logger" | "configLayers" | "checkStores">;

const { TOPIC, BROKER, BROKER_LOGGER, GROUP, CLIENT_METRICS } = configResourceTypes;

/** Identifies a config resource, such as a topic, group or broker, in a request. */
interface ConfigResourceName {
  readonly resourceType: number;
  readonly resourceName: string;
}

interface AlteredResource extends ConfigResourceName {
  readonly configs: readonly { readonly name: string }[];
}

/** The result for one resource, in the responses to AlterConfigs and IncrementalAlterConfigs. */
export interface AlteredResponse extends ConfigResourceName {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

/** Applies the changes of AlterConfigs or IncrementalAlterConfigs to a broker's configuration. */
export type AlterBroker<Resource> = (
  layers: BrokerConfigLayers,
  scope: BrokerConfigScope,
  resource: Resource,
) => AlterResult;

/** The caller, and the handlers for the resource types that the broker validates locally. */
export interface LocalResourceHandlers<Resource> {
  readonly caller: Caller;
  readonly broker: AlterBroker<Resource>;
  /** Applies log level changes immediately. Absent for AlterConfigs, which cannot change them. */
  readonly logger?: (resource: Resource) => ApiError;
}

/**
 * Validates the broker and broker logger resources of a request. Also rejects duplicate resources
 * and unknown resource types. The controller validates the remaining resources.
 */
export function validateAlteredResources<Resource extends AlteredResource>(
  broker: Broker,
  resources: readonly Resource[],
  local: LocalResourceHandlers<Resource>,
): ReadonlyMap<Resource, ApiError> {
  const counts = new Map<string, number>();
  for (const resource of resources) {
    counts.set(keyOf(resource), (counts.get(keyOf(resource)) ?? 0) + 1);
  }
  const rejections = new Map<Resource, ApiError>();
  for (const resource of resources) {
    const isRepeated = (counts.get(keyOf(resource)) ?? 0) > 1;
    const rejection = isRepeated ? duplicateResourceError : resourceError(broker, resource, local);
    if (rejection !== undefined) rejections.set(resource, rejection);
  }
  return rejections;
}

const duplicateResourceError: ApiError = {
  error: "INVALID_REQUEST",
  message: "Each resource must appear at most once.",
};

function resourceError<Resource extends AlteredResource>(
  broker: Broker,
  resource: Resource,
  local: LocalResourceHandlers<Resource>,
): ApiError | undefined {
  const { resourceType, resourceName } = resource;
  if (resourceType === TOPIC) return resourceName === "" ? topicWithoutName : undefined;
  if (resourceType === GROUP || resourceType === CLIENT_METRICS) return undefined;
  const rejection = configAuthorizationError(local.caller, "ALTER_CONFIGS", resource);
  if (rejection !== undefined) return rejection;
  if (resourceType === BROKER_LOGGER && local.logger !== undefined) return local.logger(resource);
  if (resourceType !== BROKER)
    return { error: "INVALID_REQUEST", message: `Unknown resource type ${resourceType}` };
  return brokerResourceError(broker, resource, local.broker);
}

function brokerResourceError<Resource extends AlteredResource>(
  broker: Broker,
  resource: Resource,
  alter: AlterBroker<Resource>,
): ApiError | undefined {
  const { resourceName } = resource;
  const nameError = brokerNameError(resourceName, broker.nodeId, "alter");
  if (nameError !== undefined) return nameError;
  const scope = resourceName === "" ? "clusterDefault" : "broker";
  const result = alter(broker.configLayers(), scope, resource);
  if (result.error !== undefined) return result;
  for (const note of result.notes) advise(broker, "NARU_CONFIGURATION", note);
  return (
    cordonsError(broker.configLayers(), result.updates) ??
    keyStoreError(broker, resource, result.updates)
  );
}

/** Checks that the key and trust stores in a request can be loaded, before the change is stored. */
function keyStoreError(
  broker: Broker,
  { configs }: AlteredResource,
  updates: readonly ConfigUpdate[],
): ApiError | undefined {
  const layers = broker.configLayers();
  const values = new Map(layers.broker);
  for (const { name, value } of updates) {
    if (value === null) values.delete(name);
    else values.set(name, value);
  }

  for (const { name } of configs) {
    if (!values.has(name) || !isStoreKey(listenerConfigBase(name) ?? "")) continue;
    const listener = name.split(".")[2]!;
    const message =
      listener === listener.toLowerCase()
        ? broker.checkStores({ ...layers, broker: values }, listener.toUpperCase())
        : `${name}: found capitals, expected ${name.toLowerCase()}.`;
    if (message !== undefined) return { error: "INVALID_REQUEST", message };
  }

  return undefined;
}

const topicWithoutName: ApiError = {
  error: "INVALID_REQUEST",
  message: "Default topic resources are not allowed.",
};

/** Forwards the accepted resources to the controller, and returns all results in request order. */
export async function forwardAcceptedResources<Resource extends ConfigResourceName>(
  resources: readonly Resource[],
  rejections: ReadonlyMap<Resource, ApiError>,
  forward: (accepted: Resource[]) => Promise<readonly AlteredResponse[]>,
): Promise<{ throttleTimeMs: number; responses: AlteredResponse[] }> {
  const accepted = resources.filter((resource) => !rejections.has(resource));
  const forwarded = accepted.length === 0 ? [] : await forward(accepted);
  const byResource = new Map(forwarded.map((response) => [keyOf(response), response]));
  const responses = resources.map((resource) => {
    const rejection = rejections.get(resource);
    if (rejection !== undefined) return responseOf(resource, rejection);
    return byResource.get(keyOf(resource)) ?? responseOf(resource, missingResultError);
  });
  return { throttleTimeMs: 0, responses };
}

const missingResultError: ApiError = {
  error: "UNKNOWN_SERVER_ERROR",
  message: "The controller's response does not include this resource.",
};

function responseOf(
  { resourceType, resourceName }: ConfigResourceName,
  { error, message }: ApiError,
): AlteredResponse {
  return { errorCode: codeOf(error), errorMessage: message, resourceType, resourceName };
}

function keyOf({ resourceType, resourceName }: ConfigResourceName): string {
  return `${resourceType} ${resourceName}`;
}
