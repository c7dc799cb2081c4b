import type { BrokerConfigLayers, ConfigTexts } from "../config/config-layers.ts";
import type { TopicConfigKey } from "../config/topic-config.ts";
import { effectiveTopicText } from "../config/topic-config.ts";
import type { Crypto, Random } from "@naru/runtime";
import { configResourceTypes } from "../metadata/configs-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { BrokerSessions } from "./broker-sessions.ts";
import type { ControllerCaller } from "./controller-caller.ts";

/** The settings of the controller that are not in the metadata. */
export interface ControllerConfig {
  readonly nodeId: number;
  readonly clusterId: string;
  /** `broker.session.timeout.ms` */
  readonly sessionTimeoutMs: number;
  /** `delete.topic.enable` */
  readonly deleteTopicEnable: boolean;
  /** `num.partitions` and `default.replication.factor`, for topics that do not say. */
  readonly defaultPartitions: number;
  readonly defaultReplicationFactor: number;
  /** Whether the data directory ignores letter case, as on macOS and Windows by default. */
  readonly isCaseInsensitive?: boolean;
  /** The controller's own static settings: file and flags. */
  readonly fixedConfigs: ConfigTexts;
  /** The quorum's state, as the data folder has it. */
  readonly kraftVersion: number;
}

/**
 * The state that an operation of the controller sees. The image includes earlier operations that
 * are not committed yet; their responses wait for the same commit.
 */
export interface ControllerView {
  readonly image: MetadataImage;
  /** The offset that the first record of this operation will have. */
  readonly nextOffset: number;
  /** Monotonic. */
  readonly nowMs: number;
  readonly config: ControllerConfig;
  readonly sessions: BrokerSessions;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly voter: () => SingleVoter;
  readonly caller: ControllerCaller;
}

/** The quorum of one: this node, which leads it. */
export interface SingleVoter {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly epoch: number;
  /** Records are committed once they are synced, so the high watermark is the end of the log. */
  readonly endOffset: number;
  readonly listeners: readonly {
    readonly name: string;
    readonly host: string;
    readonly port: number;
  }[];
  readonly nowMs: number;
}

/**
 * The outcome of an operation: the records are appended, all or none, then replayed; the response
 * is sent once they are committed. An operation changes nothing itself but the brokers' sessions.
 */
export interface ControllerStep<Response> {
  readonly records: readonly MetadataRecordDraft[];
  readonly response: Response;
}

/** The most records that one request of a client may create; Kafka's limit. */
export const RECORDS_PER_REQUEST_MAX = 10_000;

/** The broker's configuration layers below a topic's overrides, as the controller knows them. */
export function layersOf(view: Pick<ControllerView, "image" | "config">): BrokerConfigLayers {
  const { image, config } = view;
  return {
    broker: image.configs.of(configResourceTypes.BROKER, String(config.nodeId)),
    clusterDefault: image.configs.of(configResourceTypes.BROKER, ""),
    fixed: config.fixedConfigs,
  };
}

/** The value that holds for one key of a topic. */
export function topicConfigText(
  view: Pick<ControllerView, "image" | "config">,
  topic: string,
  key: TopicConfigKey,
): string | null {
  const overrides = view.image.configs.of(configResourceTypes.TOPIC, topic);
  return effectiveTopicText(overrides, layersOf(view), key);
}
