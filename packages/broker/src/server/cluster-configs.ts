import type { ConsumerGroupConfig } from "../coordinator/group/group-config.ts";
import { resolveBrokerConfig, type BrokerConfig } from "../config/broker-config.ts";
import type { BrokerConfigLayers, ConfigTexts } from "../config/config-layers.ts";
import { effectiveGroupConfig } from "../config/group-config.ts";
import { effectiveShareGroupConfig, type ShareGroupConfig } from "../config/share-group-config.ts";
import { effectiveTopicConfig, type TopicConfig } from "../config/topic-config.ts";
import {
  configResourceTypes,
  type ConfigResource,
  type ConfigValues,
  type ConfigsImage,
} from "../metadata/configs-image.ts";

/**
 * The present configuration on this broker: its own settings, overridden by the metadata log's
 * values for all brokers, for this one, and for each topic.
 */
export class ClusterConfigs {
  readonly #fixed: ConfigTexts;
  readonly #brokerName: string;
  #image: ConfigsImage;
  #layers: BrokerConfigLayers;
  #broker: BrokerConfig;
  /**
   * A cache by the overrides of a group, because every heartbeat needs its configuration. Most
   * groups share the empty map.
   */
  #consumerGroups = new WeakMap<ConfigValues, ConsumerGroupConfig>();
  #shareGroups = new WeakMap<ConfigValues, ShareGroupConfig>();
  /** The same for topics, because every throttled fetch needs their configuration. */
  #topics = new WeakMap<ConfigValues, TopicConfig>();

  constructor(options: { fixed: ConfigTexts; nodeId: number; image: ConfigsImage }) {
    this.#fixed = options.fixed;
    this.#brokerName = String(options.nodeId);
    this.#image = options.image;
    this.#layers = this.#layersOf(options.image);
    this.#broker = resolveBrokerConfig(this.#layers);
  }

  get layers(): BrokerConfigLayers {
    return this.#layers;
  }

  get broker(): BrokerConfig {
    return this.#broker;
  }

  take(image: ConfigsImage): void {
    if (image === this.#image) return;
    this.#image = image;
    this.#layers = this.#layersOf(image);
    this.#broker = resolveBrokerConfig(this.#layers);
    this.#consumerGroups = new WeakMap();
    this.#shareGroups = new WeakMap();
    this.#topics = new WeakMap();
  }

  /** A line for the log when the cluster's min.insync.replicas wins over this broker's own. */
  describeOverruled(): string | undefined {
    const key = "min.insync.replicas";
    const [own, cluster] = [this.#fixed.get(key), this.#layers.clusterDefault.get(key)];
    if (own === undefined || cluster === undefined || own === cluster) return undefined;
    return (
      `${key}=${own} has no effect: the cluster has one value for all brokers, ${cluster}. To change it: ` +
      "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type brokers " +
      `--entity-default --add-config ${key}=${own}`
    );
  }

  overridesOf(topic: string): ConfigTexts {
    return textsOf(this.#image, configResourceTypes.TOPIC, topic);
  }

  topic(name: string): TopicConfig {
    const values = this.#image.of(configResourceTypes.TOPIC, name);
    const config =
      this.#topics.get(values) ?? effectiveTopicConfig(this.overridesOf(name), this.#layers);
    this.#topics.set(values, config);
    return config;
  }

  /** The configuration that the members of a consumer group receive. */
  consumerGroup(groupId: string): ConsumerGroupConfig {
    const values = this.#image.of(configResourceTypes.GROUP, groupId);
    let found = this.#consumerGroups.get(values);
    if (found === undefined) {
      const config = effectiveGroupConfig(new Map(values.entries()), this.#layers);
      found = {
        sessionTimeoutMs: config.consumerSessionTimeoutMs,
        heartbeatIntervalMs: config.consumerHeartbeatIntervalMs,
        assignmentIntervalMs: config.consumerAssignmentIntervalMs,
      };
      this.#consumerGroups.set(values, found);
    }
    return found;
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
   * The topics whose logs a change concerns: "all" for a broker's values, which are the defaults of
   * topics.
   */
  topicsTouchedBy(changed: readonly ConfigResource[]): readonly string[] | "all" {
    if (changed.some((resource) => this.#isOurs(resource))) return "all";
    return changed.filter(({ type }) => type === configResourceTypes.TOPIC).map(({ name }) => name);
  }

  #isOurs({ type, name }: ConfigResource): boolean {
    return type === configResourceTypes.BROKER && (name === "" || name === this.#brokerName);
  }

  #layersOf(image: ConfigsImage): BrokerConfigLayers {
    return {
      fixed: this.#fixed,
      clusterDefault: textsOf(image, configResourceTypes.BROKER, ""),
      broker: textsOf(image, configResourceTypes.BROKER, this.#brokerName),
    };
  }
}

function textsOf(image: ConfigsImage, type: number, name: string): ConfigTexts {
  return new Map(image.of(type, name).entries());
}
