import {
  describeConfigsCall,
  type DescribeConfigsResponse,
  type DescribeConfigsResponseDescribeConfigsResourceResult as DescribedConfig,
} from "@naru/protocol/messages/describe-configs";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { requestAt } from "../calls/routing.ts";
import { nameOf } from "../calls/wire-names.ts";
import {
  configOwner,
  nameOfResource,
  resourceTypes,
  type ConfigResource,
} from "./config-resources.ts";

/** The wire values of configuration sources. */
const sources = {
  topicConfig: 1,
  dynamicBrokerConfig: 2,
  dynamicDefaultBrokerConfig: 3,
  staticBrokerConfig: 4,
  defaultConfig: 5,
  dynamicBrokerLoggerConfig: 6,
  clientMetricsConfig: 7,
  groupConfig: 8,
} as const;
const types = {
  boolean: 1,
  string: 2,
  int: 3,
  short: 4,
  long: 5,
  double: 6,
  list: 7,
  class: 8,
  password: 9,
} as const;

/** The origin of a configuration value. */
export type ConfigSource = keyof typeof sources | "unknown";

/** Options of `describeConfigs`. */
export interface DescribeConfigsOptions extends AdminCallOptions {
  /** Whether to include synonyms: the values that would apply if a key were not set. */
  readonly includeSynonyms?: boolean | undefined;
  readonly includeDocumentation?: boolean | undefined;
}

/** A resource and its configuration entries by key. */
export interface Config extends ConfigResource {
  readonly entries: ReadonlyMap<string, ConfigEntry>;
}

/** A configuration key with its effective value. */
export interface ConfigEntry {
  readonly name: string;
  /** Null if the value is unset or sensitive. */
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly isDefault: boolean;
  readonly isSensitive: boolean;
  readonly isReadOnly: boolean;
  readonly type: keyof typeof types | "unknown";
  /** Synonyms in order of precedence. Empty unless requested. */
  readonly synonyms: readonly ConfigSynonym[];
  readonly documentation: string | null;
}

/** A value that one source sets for a configuration key. */
export interface ConfigSynonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: ConfigSource;
}

/** Sends DescribeConfigs to one broker, for the given `keys` or for all keys. */
export function requestConfigs(
  cluster: Cluster,
  nodeId: number,
  resources: readonly ConfigResource[],
  options: DescribeConfigsOptions & { readonly keys?: readonly string[] },
): Promise<DescribeConfigsResponse> {
  return requestAt(cluster, nodeId, describeConfigsCall, {
    resources: resources.map(({ type, name }) => ({
      resourceType: resourceTypes[type],
      resourceName: name,
      configurationKeys: options.keys ?? null,
    })),
    includeSynonyms: options.includeSynonyms,
    includeDocumentation: options.includeDocumentation,
  });
}

export function describeConfigsOf(
  cluster: Cluster,
  options: DescribeConfigsOptions,
): BatchedCall<ConfigResource, Config> {
  return {
    failureText: "configurations were not described",
    route: configOwner,
    async send(nodeId, resources) {
      const response = await requestConfigs(cluster, nodeId, resources, options);
      return valuesOrErrors(resources, {
        describe: nameOfResource,
        resultFor: ({ type, name }) =>
          response.results.find(
            (each) => each.resourceType === resourceTypes[type] && each.resourceName === name,
          ),
        valueOf: ({ configs }, { type, name }) => {
          return {
            type,
            name,
            entries: new Map(configs.map((each) => [each.name, entryOf(each)])),
          };
        },
      });
    },
  };
}

function entryOf(config: DescribedConfig): ConfigEntry {
  const source = nameOf(sources, config.configSource);
  return {
    name: config.name,
    value: config.value,
    source,
    isDefault: source === "defaultConfig",
    isSensitive: config.isSensitive,
    isReadOnly: config.readOnly,
    type: nameOf(types, config.configType),
    synonyms: config.synonyms.map((synonym) => {
      return { ...synonym, source: nameOf(sources, synonym.source) };
    }),
    documentation: config.documentation,
  };
}
