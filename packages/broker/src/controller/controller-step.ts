import type { BrokerConfigLayers, ConfigTexts } from "../config/config-layers.ts";
import type { TopicConfigKey } from "../config/topic-config.ts";
import { effectiveTopicText } from "../config/topic-config.ts";
import type { Crypto, Random } from "@naru/runtime";
import { configResourceTypes } from "../metadata/configs-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { BrokerSessions } from "./broker-sessions.ts";
import type { ControllerCaller } from "./controller-caller.ts";

/** The controller settings that are not stored in the metadata. */
export interface ControllerConfig {
  readonly nodeId: number;
  readonly clusterId: string;
  /** `broker.session.timeout.ms` */
  readonly sessionTimeoutMs: number;
  /** `delete.topic.enable` */
  readonly deleteTopicEnable: boolean;
  /** `num.partitions`, used if a request omits the count. */
  readonly defaultPartitions: number;
  /** `default.replication.factor`. If it is not set, the factor follows the size of the cluster. */
  readonly defaultReplicationFactor: number | undefined;
  /** Whether the data directory ignores letter case, as on macOS and Windows by default. */
  readonly isCaseInsensitive?: boolean;
  /** The controller's static configuration, from the file and flags. */
  readonly staticConfigs: ConfigTexts;
  /** The `kraft.version` stored in the data directory. */
  readonly kraftVersion: number;
}

/**
 * The state that a controller operation reads. The image includes earlier uncommitted operations,
 * so the operation's response must wait until those are committed.
 */
export interface ControllerView {
  readonly image: MetadataImage;
  /** The offset that the first record of this operation will have. */
  readonly nextOffset: number;
  /** The current time on the monotonic clock. */
  readonly nowMs: number;
  readonly config: ControllerConfig;
  readonly sessions: BrokerSessions;
  readonly random: Random;
  readonly crypto: Crypto;
  readonly voter: () => SingleVoter;
  readonly caller: ControllerCaller;
}

/** The state of a single-voter quorum, in which this node is the leader. */
export interface SingleVoter {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly epoch: number;
  /** The log end offset, which is also the high watermark: a synced record is committed. */
  readonly endOffset: number;
  readonly listeners: readonly {
    readonly name: string;
    readonly host: string;
    readonly port: number;
  }[];
  readonly nowMs: number;
}

/**
 * The result of a controller operation. The records are appended atomically and replayed, and the
 * response is sent once they are committed. The operation itself mutates only broker sessions.
 */
export interface ControllerStep<Response> {
  readonly records: readonly MetadataRecordDraft[];
  readonly response: Response;
}

/** Maximum number of records that one client request may generate, as in Kafka. */
export const RECORDS_PER_REQUEST_MAX = 10_000;

/** Returns the controller's broker configuration layers, which supply the topic defaults. */
export function layersOf(view: Pick<ControllerView, "image" | "config">): BrokerConfigLayers {
  const { image, config } = view;
  return {
    broker: image.configs.of(configResourceTypes.BROKER, String(config.nodeId)),
    clusterDefault: image.configs.of(configResourceTypes.BROKER, ""),
    staticConfig: config.staticConfigs,
  };
}

/** Returns the effective value of a topic configuration key. */
export function topicConfigText(
  view: Pick<ControllerView, "image" | "config">,
  topic: string,
  key: TopicConfigKey,
): string | null {
  const overrides = view.image.configs.of(configResourceTypes.TOPIC, topic);
  return effectiveTopicText(overrides, layersOf(view), key);
}
