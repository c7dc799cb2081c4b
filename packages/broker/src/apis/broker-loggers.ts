import type { ApiError } from "@naru/protocol";
import { alterOperations } from "../config/alter-configs.ts";
import { configSources, type DescribedConfig } from "../config/describe-configs.ts";
import { isLogLevel, logLevelNames, type KafkaLogLevel } from "./root-logger.ts";
import type { ApiBroker } from "./api-broker.ts";

const ROOT = "root";

/** A log level change in an IncrementalAlterConfigs request. */
interface LevelChange {
  readonly name: string;
  readonly configOperation: number;
  readonly value: string | null;
}

/** Describes the broker's loggers and their levels (KIP-412). The only logger is `root`. */
export function describeLoggers(
  { nodeId, logger }: Pick<ApiBroker, "nodeId" | "logger">,
  resourceName: string,
): DescribedConfig[] | ApiError {
  if (resourceName === "") return invalidRequestError("Broker id must not be empty");
  if (!/^-?\d+$/.test(resourceName)) {
    return invalidRequestError(`Broker id must be an integer, but it is: ${resourceName}`);
  }
  if (Number(resourceName) !== nodeId) {
    return invalidRequestError(
      `Unexpected broker id, expected ${nodeId} but received ${resourceName}`,
    );
  }

  return [
    {
      name: ROOT,
      value: logger.kafkaLevel,
      readOnly: false,
      configSource: configSources.DYNAMIC_BROKER_LOGGER_CONFIG,
      isSensitive: false,
      synonyms: [],
      configType: 0,
      documentation: "",
    },
  ];
}

/** Sets the level of `root` until the broker stops. Applies all changes or none. */
export function alterLoggers(
  { nodeId, logger }: Pick<ApiBroker, "nodeId" | "logger">,
  resource: { readonly resourceName: string; readonly configs: readonly LevelChange[] },
  { validateOnly }: { readonly validateOnly: boolean },
): ApiError {
  const { resourceName, configs } = resource;
  if (!/^-?\d+$/.test(resourceName)) {
    return invalidRequestError(`Node id must be an integer, but it is: ${resourceName}`);
  }
  if (Number(resourceName) !== nodeId) {
    return invalidRequestError(
      `Unexpected node id. Expected ${nodeId}, but received ${resourceName}`,
    );
  }
  if (new Set(configs.map(({ name }) => name)).size < configs.length) {
    return invalidRequestError("Error due to duplicate config keys");
  }

  let level: KafkaLogLevel = logger.kafkaLevel;
  for (const change of configs) {
    const outcome = levelOf(change);
    if (typeof outcome !== "string") return outcome;
    level = outcome;
  }

  if (!validateOnly) logger.kafkaLevel = level;
  return { error: "NONE", message: null };
}

function levelOf({ name, configOperation, value }: LevelChange): KafkaLogLevel | ApiError {
  const operation = alterOperations[configOperation];
  if (operation === undefined)
    return invalidRequestError(`Unknown operations type ${configOperation}`);
  if (operation === "APPEND" || operation === "SUBTRACT") {
    return invalidRequestError(
      `${operation} operation is not allowed for the BROKER_LOGGER resource`,
    );
  }
  if (operation === "SET" && value === null)
    return invalidRequestError(`Null value not supported for : ${name}`);
  if (name !== ROOT) return { error: "INVALID_CONFIG", message: `Logger ${name} does not exist!` };
  if (operation === "DELETE" || value === null) {
    return invalidRequestError("Removing the log level of the root logger is not allowed");
  }
  if (isLogLevel(value)) return value;
  const message =
    `Cannot set the log level of ${name} to ${value} as it is not a supported log level. ` +
    `Valid log levels are ${logLevelNames.join(", ")}`;
  return { error: "INVALID_CONFIG", message };
}

function invalidRequestError(message: string): ApiError {
  return { error: "INVALID_REQUEST", message };
}
