// Enum values are the protocol's wire values.

/** The types of resources that have a configuration. */
export enum ConfigResourceTypes {
  UNKNOWN = 0,
  TOPIC = 2,
  BROKER = 4,
  BROKER_LOGGER = 8,
}

/** The origin of a configuration value. */
export enum ConfigSource {
  UNKNOWN = 0,
  TOPIC_CONFIG = 1,
  DYNAMIC_BROKER_CONFIG = 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG = 3,
  STATIC_BROKER_CONFIG = 4,
  DEFAULT_CONFIG = 5,
  DYNAMIC_BROKER_LOGGER_CONFIG = 6,
}

/** A resource for `describeConfigs`. */
export interface ResourceConfigQuery {
  type: ConfigResourceTypes;
  /** A topic name, or the node id of a broker. */
  name: string;
  /** The keys to describe. Default: all keys. */
  configNames?: string[];
}

/** A configuration key and its value. */
export interface IResourceConfigEntry {
  name: string;
  value: string;
}

/** A resource and its new configuration, for `alterConfigs`. */
export interface IResourceConfig extends Omit<ResourceConfigQuery, "configNames"> {
  configEntries: IResourceConfigEntry[];
}

/** A configuration value and its source. */
export interface ConfigSynonyms {
  configName: string;
  configValue: string;
  configSource: ConfigSource;
}

/** A configuration key in the result of `describeConfigs`. */
export interface ConfigEntries extends ConfigSynonyms {
  /** The values from all sources, in order of precedence. Empty without `includeSynonyms`. */
  configSynonyms: ConfigSynonyms[];
  readOnly: boolean;
  isDefault: boolean;
  /** The value of a sensitive key is null. */
  isSensitive: boolean;
}

/** The result of `describeConfigs`. */
export interface DescribeConfigResponse {
  throttleTime: number;
  resources: Array<{
    resourceType: ConfigResourceTypes;
    resourceName: string;
    configEntries: ConfigEntries[];
    errorCode: number;
    errorMessage: string;
  }>;
}
