// DescribeConfigs, api key 32, versions 1-4.
//   v1  config sources and synonyms (KIP-226)
//   v3  types and documentation (KIP-569)
//   v4  flexible versions
import { codeOf, type ApiError } from "@naru/protocol";
import {
  decodeDescribeConfigsRequest,
  encodeDescribeConfigsResponse,
  type DescribeConfigsRequest,
  type DescribeConfigsRequestDescribeConfigsResource as Resource,
  type DescribeConfigsResponseDescribeConfigsResultDraft as ResourceResponse,
  type DescribeConfigsResponseDraft,
} from "@naru/protocol/messages/describe-configs";

import { invalidTopicName } from "../controller/topic-names.ts";
import { brokerNameError } from "../config/alter-broker-configs.ts";
import {
  describeBrokerConfigs,
  describeClientMetrics,
  describeClusterDefaults,
  describeGroupConfigs,
  describeTopicConfigs,
  type DescribedConfig,
} from "../config/describe-configs.ts";
import { isListed } from "../config/listed-configs.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { deadLettersEnabled } from "../metadata/features-image.ts";
import { configAuthorizationError, type Caller } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import { MALFORMED_REQUEST } from "./malformed-request.ts";
import type { Api } from "./api.ts";
import { describeLoggers } from "./broker-loggers.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "nodeId" | "logger" | "image" | "configLayers">;

const { TOPIC, BROKER, BROKER_LOGGER, GROUP, CLIENT_METRICS } = configResourceTypes;

/** Describes the configuration of topics, groups, this broker, and the defaults of all brokers. */
export function describeConfigsApi(
  broker: Broker,
): Api<DescribeConfigsRequest, DescribeConfigsResponseDraft> {
  return {
    ...describeConfigsUsing(
      (resource, caller) =>
        configAuthorizationError(caller, "DESCRIBE_CONFIGS", resource) ??
        listedConfigs(broker, resource),
    ),
    limitations: ["A broker has one logger, `root`."],
    requiredAcls: [
      checkedInHandler("DESCRIBE_CONFIGS", "TOPIC"),
      checkedInHandler("DESCRIBE_CONFIGS", "GROUP"),
      checkedInHandler("DESCRIBE_CONFIGS", "CLUSTER", "for brokers and loggers"),
    ],
  };
}

/** Returns the part of the API that brokers and controllers share. */
export function describeConfigsUsing(
  find: (resource: Resource, caller: Caller) => DescribedConfig[] | ApiError,
): Omit<Api<DescribeConfigsRequest, DescribeConfigsResponseDraft>, "requiredAcls"> {
  return {
    key: 32,
    name: "DescribeConfigs",
    minVersion: 1,
    maxVersion: 4,
    decode: decodeDescribeConfigsRequest,
    handle: (request, context) => ({
      throttleTimeMs: 0,
      results: request.resources.map((resource) =>
        describeResource(request, resource, find(resource, context)),
      ),
    }),
    encode: encodeDescribeConfigsResponse,
    errorResponse: (request, error, message) => ({
      throttleTimeMs: 0,
      results: request.resources.map((resource) => resourceError(resource, { error, message })),
    }),
  };
}

function describeResource(
  request: DescribeConfigsRequest,
  resource: Resource,
  found: DescribedConfig[] | ApiError,
): ResourceResponse {
  if (!Array.isArray(found)) return resourceError(resource, found);

  return {
    errorCode: 0,
    errorMessage: "",
    resourceType: resource.resourceType,
    resourceName: resource.resourceName,
    configs: requestedConfigs(found, resource.configurationKeys).map((config) => ({
      ...config,
      synonyms: request.includeSynonyms ? config.synonyms : [],
      // Loggers have no documentation. Kafka returns "" for them, even if it was not requested.
      documentation:
        request.includeDocumentation || config.documentation === "" ? config.documentation : null,
    })),
  };
}

/**
 * Returns the requested configs in request order, without duplicates or unknown keys. Returns all
 * configs if no key is given.
 */
function requestedConfigs(
  configs: readonly DescribedConfig[],
  keys: readonly string[] | null,
): readonly DescribedConfig[] {
  if (keys === null || keys.length === 0) return configs;
  const byName = new Map(configs.map((config) => [config.name, config]));
  return [...new Set(keys)].flatMap((key) => byName.get(key) ?? []);
}

function listedConfigs(broker: Broker, resource: Resource): DescribedConfig[] | ApiError {
  const configs = configsOf(broker, resource);
  if (!Array.isArray(configs)) return configs;
  const { features } = broker.image();
  const cluster = { ...features, hasDeadLetters: deadLettersEnabled(features) };
  return configs.filter((config) => isListed(config, cluster));
}

function configsOf(
  broker: Broker,
  { resourceType, resourceName }: Resource,
): DescribedConfig[] | ApiError {
  if (resourceType === TOPIC) return topicConfigs(broker, resourceName);
  if (resourceType === GROUP) return groupConfigs(broker, resourceName);
  if (resourceType === BROKER_LOGGER) return describeLoggers(broker, resourceName);
  if (resourceType === CLIENT_METRICS) return clientMetrics(broker, resourceName);
  if (resourceType !== BROKER) return { error: "INVALID_REQUEST", message: MALFORMED_REQUEST };
  const nameError = brokerNameError(resourceName, broker.nodeId, "describe");
  if (nameError !== undefined) return nameError;
  const layers = broker.configLayers();
  return resourceName === "" ? describeClusterDefaults(layers) : describeBrokerConfigs(layers);
}

function topicConfigs(broker: Broker, topic: string): DescribedConfig[] | ApiError {
  const { topics, configs } = broker.image();
  if (topics.byName(topic) !== undefined) {
    return describeTopicConfigs(configs.of(TOPIC, topic), broker.configLayers());
  }
  const message = invalidTopicName(topic);
  if (message !== undefined) return { error: "INVALID_TOPIC_EXCEPTION", message };
  return { error: "UNKNOWN_TOPIC_OR_PARTITION", message: "" };
}

/** A group need not exist to be described. */
function groupConfigs(broker: Broker, groupId: string): DescribedConfig[] | ApiError {
  if (groupId === "") return { error: "INVALID_REQUEST", message: "Group name must not be empty" };
  return describeGroupConfigs(broker.image().configs.of(GROUP, groupId), broker.configLayers());
}

function clientMetrics(broker: Broker, name: string): DescribedConfig[] | ApiError {
  if (name !== "") return describeClientMetrics(broker.image().configs.of(CLIENT_METRICS, name));
  return {
    error: "INVALID_REQUEST",
    message: "Client metrics subscription name must not be empty",
  };
}

function resourceError(
  { resourceType, resourceName }: Resource,
  { error, message }: ApiError,
): ResourceResponse {
  return {
    errorCode: codeOf(error),
    errorMessage: message,
    resourceType,
    resourceName,
    configs: [],
  };
}
