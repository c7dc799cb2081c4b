import type { ConsumerGroupConfig } from "../coordinator/group/group-config.ts";
import { resolveBrokerConfig, type BrokerConfig } from "../config/broker-config.ts";
import { hasRemoteController } from "../config/config-checks.ts";
import { emptyLayers, type BrokerConfigLayers, type ConfigTexts } from "../config/config-layers.ts";
import { describeDynamicOverrides } from "../config/dynamic-overrides.ts";
import { effectiveGroupConfig } from "../config/group-config.ts";
import { hasGrown, withGrownDefaults } from "../config/replication-defaults.ts";
import { effectiveShareGroupConfig, type ShareGroupConfig } from "../config/share-group-config.ts";
import { effectiveTopicConfig, type TopicConfig } from "../config/topic-config.ts";
import {
  configResourceTypes,
  type ConfigResource,
  type ConfigValues,
  type ConfigsImage,
} from "../metadata/configs-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";

type Image = Pick<MetadataImage, "configs" | "brokers">;

const MS_PER_MINUTE = 60_000;
/** Bounds the memory that abandoned groups use on topics that keep their records forever. */
const OFFSETS_RETENTION_MS_MAX = 365 * 86_400_000;

/**
 * The broker's effective configuration: its static settings, overridden by the dynamic
 * cluster-wide, per-broker and per-topic configs in the metadata log.
 */
export class ClusterConfigs {
  readonly #staticConfig: ConfigTexts;
  readonly #isStandalone: boolean;
  readonly #brokerName: string;
  #image: ConfigsImage;
  #hasGrown: boolean;
  #layers: BrokerConfigLayers;
  #broker: BrokerConfig;
  /**
   * Cached by the group's overrides, because every heartbeat needs the config. Most groups share
   * the empty map.
   */
  #consumerGroups = new WeakMap<ConfigValues, ConsumerGroupConfig>();
  #shareGroups = new WeakMap<ConfigValues, ShareGroupConfig>();
  /** Cached in the same way, because every throttled fetch needs the topic config. */
  #topics = new WeakMap<ConfigValues, TopicConfig>();

  constructor(options: { staticConfig: ConfigTexts; nodeId: number; image: Image }) {
    this.#staticConfig = options.staticConfig;
    this.#isStandalone = !hasRemoteController(
      resolveBrokerConfig({ ...emptyLayers, staticConfig: options.staticConfig }),
    );
    this.#brokerName = String(options.nodeId);
    this.#image = options.image.configs;
    this.#hasGrown = this.#isStandalone && hasGrown(options.image.brokers);
    this.#layers = this.#layersOf(this.#image);
    this.#broker = resolveBrokerConfig(this.#layers);
  }

  get layers(): BrokerConfigLayers {
    return this.#layers;
  }

  get broker(): BrokerConfig {
    return this.#broker;
  }

  updateImage({ configs, brokers }: Image): void {
    const isGrown = this.#isStandalone && hasGrown(brokers);
    if (configs === this.#image && isGrown === this.#hasGrown) return;
    this.#image = configs;
    this.#hasGrown = isGrown;
    this.#layers = this.#layersOf(configs);
    this.#broker = resolveBrokerConfig(this.#layers);
    this.#consumerGroups = new WeakMap();
    this.#shareGroups = new WeakMap();
    this.#topics = new WeakMap();
  }

  describeDynamicOverrides(): string[] {
    return describeDynamicOverrides(this.#layers, this.#brokerName);
  }

  overridesOf(topic: string): ConfigTexts {
    return configValuesOf(this.#image, configResourceTypes.TOPIC, topic);
  }

  topic(name: string): TopicConfig {
    const values = this.#image.of(configResourceTypes.TOPIC, name);
    const config =
      this.#topics.get(values) ?? effectiveTopicConfig(this.overridesOf(name), this.#layers);
    this.#topics.set(values, config);
    return config;
  }

  /**
   * Returns the retention time of a topic's committed offsets. Unless `offsets.retention.minutes`
   * is set, its default is only the minimum, so that offsets do not expire before their records.
   */
  offsetsRetentionMs(topic: string): number {
    const configuredMs = this.#broker.offsetsRetentionMinutes * MS_PER_MINUTE;
    const { broker, clusterDefault, staticConfig } = this.#layers;
    const layers = [broker, clusterDefault, staticConfig];
    if (layers.some((layer) => layer.has("offsets.retention.minutes"))) return configuredMs;

    const { cleanupPolicy, retentionMs, segmentMs } = this.topic(topic);
    const isDeleted = cleanupPolicy.includes("delete") && retentionMs >= 0;
    // A record stays until the newest record of its segment expires.
    const recordsMs = isDeleted ? retentionMs + segmentMs : Infinity;
    return Math.max(configuredMs, Math.min(recordsMs, OFFSETS_RETENTION_MS_MAX));
  }

  /** Returns the effective settings of a consumer group. */
  consumerGroup(groupId: string): ConsumerGroupConfig {
    const values = this.#image.of(configResourceTypes.GROUP, groupId);
    let groupConfig = this.#consumerGroups.get(values);
    if (groupConfig === undefined) {
      const config = effectiveGroupConfig(new Map(values.entries()), this.#layers);
      groupConfig = {
        sessionTimeoutMs: config.consumerSessionTimeoutMs,
        heartbeatIntervalMs: config.consumerHeartbeatIntervalMs,
        assignmentIntervalMs: config.consumerAssignmentIntervalMs,
      };
      this.#consumerGroups.set(values, groupConfig);
    }
    return groupConfig;
  }

  /** Returns the effective settings of a share group. */
  shareGroup(groupId: string): ShareGroupConfig {
    const values = this.#image.of(configResourceTypes.GROUP, groupId);
    const config =
      this.#shareGroups.get(values) ??
      effectiveShareGroupConfig(new Map(values.entries()), this.#layers);
    this.#shareGroups.set(values, config);
    return config;
  }

  /**
   * Returns the topics affected by a config change, or "all" if it changed this broker's configs,
   * which are the topic defaults.
   */
  topicsTouchedBy(changed: readonly ConfigResource[]): readonly string[] | "all" {
    if (changed.some((resource) => this.#appliesToThisBroker(resource))) return "all";
    return changed.filter(({ type }) => type === configResourceTypes.TOPIC).map(({ name }) => name);
  }

  #appliesToThisBroker({ type, name }: ConfigResource): boolean {
    return type === configResourceTypes.BROKER && (name === "" || name === this.#brokerName);
  }

  #layersOf(image: ConfigsImage): BrokerConfigLayers {
    return {
      staticConfig: this.#hasGrown ? withGrownDefaults(this.#staticConfig) : this.#staticConfig,
      clusterDefault: configValuesOf(image, configResourceTypes.BROKER, ""),
      broker: configValuesOf(image, configResourceTypes.BROKER, this.#brokerName),
    };
  }
}

function configValuesOf(image: ConfigsImage, type: number, name: string): ConfigTexts {
  return new Map(image.of(type, name).entries());
}
