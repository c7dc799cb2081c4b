import { consumerSettings, type ConsumerSettings } from "@naru/client/parts";
import type { ConsumerConfig } from "../../types/index.js";
import { numberOf } from "../cluster/cluster-options.ts";
import { DECOMPRESSED_BYTES_MAX } from "../compression-codecs.ts";
import { check } from "../errors/check.ts";

/**
 * KafkaJS treats 0 as "after each message". Here a timer is used, so it needs a minimum interval.
 */
const HEARTBEAT_MS_MIN = 10;
/** The broker's default session timeout under the consumer protocol. */
const BROKER_SESSION_MS = 45_000;
/** How long a commit or offset lookup is retried: as long as KafkaJS's five retries take. */
const API_TIMEOUT_MS = 10_000;

/** Converts KafkaJS's consumer options, with its defaults, to the settings of Naru's client. */
export function settingsOf(config: ConsumerConfig): ConsumerSettings {
  const { groupId, groupInstanceId = null, groupProtocol = "classic" } = config;
  check(groupId, "Consumer groupId must be a non-empty string.");
  check(
    ["classic", "consumer"].includes(groupProtocol),
    `Invalid groupProtocol ${groupProtocol}, expected "classic" or "consumer"`,
  );

  const isClassic = groupProtocol === "classic";
  for (const name of ["partitionAssigners", "sessionTimeout", "heartbeatInterval"] as const) {
    check(
      isClassic || config[name] === undefined,
      `Consumer ${name} cannot be set with groupProtocol "consumer": the broker decides it. Leave it out`,
    );
  }

  const sessionTimeoutMs = numberOf(config.sessionTimeout, isClassic ? 30_000 : BROKER_SESSION_MS);
  const heartbeatMs = numberOf(config.heartbeatInterval, isClassic ? 3_000 : BROKER_SESSION_MS / 3);
  check(
    heartbeatMs < sessionTimeoutMs,
    `Consumer heartbeatInterval (${heartbeatMs}) must be lower than sessionTimeout (${sessionTimeoutMs}). ` +
      `It is recommended to set heartbeatInterval to approximately a third of the sessionTimeout.`,
  );

  return {
    ...consumerSettings({
      groupProtocol,
      // The default of `fromBeginning`. Other topics are listed in `earliestTopics`.
      autoOffsetReset: "latest",
      assumedSessionTimeoutMs: config.assumedSessionTimeoutMs,
      maxDecompressedBatchBytes: numberOf(config.maxDecompressedBatchBytes, DECOMPRESSED_BYTES_MAX),
    }),
    groupId,
    groupInstanceId,
    sessionTimeoutMs,
    heartbeatIntervalMs: Math.max(HEARTBEAT_MS_MIN, heartbeatMs),
    maxPollIntervalMs: numberOf(config.rebalanceTimeout, 60_000),
    fetchMinBytes: numberOf(config.minBytes, 1),
    fetchMaxBytes: numberOf(config.maxBytes, 10_485_760),
    fetchMaxWaitMs: numberOf(config.maxWaitTimeInMs, 5_000),
    maxPartitionFetchBytes: numberOf(config.maxBytesPerPartition, 1_048_576),
    metadataMaxAgeMs: numberOf(config.metadataMaxAge, 300_000),
    isolationLevel: config.readUncommitted ? "read_uncommitted" : "read_committed",
    clientRack: config.rackId ?? "",
    allowAutoCreateTopics: config.allowAutoTopicCreation ?? true,
    defaultApiTimeoutMs: API_TIMEOUT_MS,
    growsFetches: false,
    fetchesAhead: false,
    alignsHeartbeats: false,
  };
}
