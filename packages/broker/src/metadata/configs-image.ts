/**
 * Dynamic configuration as stored in the metadata log: unparsed strings, exactly as they were set.
 * `config/` validates them and applies the defaults. Unknown and unsupported values are preserved.
 */
import type { ConfigRecord } from "@naru/protocol/messages/config-record";
import type { UnsupportedRecords } from "./unsupported-records.ts";
import { tagsOf } from "./unsupported-records.ts";
import type { MetadataRecordDraft } from "./metadata-record.ts";
import { draftRecord } from "./metadata-record.ts";
import { SortedMap } from "./sorted-map.ts";

/** Kafka's ids for the configuration resource types. */
export const configResourceTypes = {
  TOPIC: 2,
  BROKER: 4,
  BROKER_LOGGER: 8,
  CLIENT_METRICS: 16,
  GROUP: 32,
} as const;

/** A configurable resource. The broker resource with an empty name holds the cluster defaults. */
export interface ConfigResource {
  readonly type: number;
  readonly name: string;
}

export type ConfigValues = SortedMap<string, string>;

const noValues: ConfigValues = SortedMap.empty();

/** The dynamic configuration of topics, brokers, groups and client metrics. */
export class ConfigsImage {
  static readonly none: ConfigsImage = new ConfigsImage(SortedMap.empty());

  readonly #byType: SortedMap<number, SortedMap<string, ConfigValues>>;

  private constructor(byType: SortedMap<number, SortedMap<string, ConfigValues>>) {
    this.#byType = byType;
  }

  /** Returns the values of a resource, or an empty map if it has none. */
  of(type: number, name: string): ConfigValues {
    return this.#byType.get(type)?.get(name) ?? noValues;
  }

  /** Yields the resources that have at least one value. */
  *resources(): Generator<ConfigResource> {
    for (const [type, byName] of this.#byType) {
      for (const name of byName.keys()) yield { type, name };
    }
  }

  /** Returns an image with one resource's values replaced. A resource with none is removed. */
  with({ type, name }: ConfigResource, values: ConfigValues): ConfigsImage {
    const before = this.#byType.get(type) ?? SortedMap.empty<string, ConfigValues>();
    const after = values.size === 0 ? before.delete(name) : before.set(name, values);
    return new ConfigsImage(
      after.size === 0 ? this.#byType.delete(type) : this.#byType.set(type, after),
    );
  }
}

export function replayConfig(configs: ConfigsImage, record: ConfigRecord): ConfigsImage {
  const { resourceType, resourceName, name, value } = record;
  const values = configs.of(resourceType, resourceName);
  return configs.with(
    { type: resourceType, name: resourceName },
    value === null ? values.delete(name) : values.set(name, value),
  );
}

export function* configRecords(
  configs: ConfigsImage,
  preserved: UnsupportedRecords,
): Generator<MetadataRecordDraft> {
  for (const resource of configs.resources()) {
    for (const [name, value] of configs.of(resource.type, resource.name)) {
      yield draftRecord("ConfigRecord", 0, {
        resourceType: resource.type,
        resourceName: resource.name,
        name,
        value,
        unknownTaggedFields: tagsOf(preserved, { of: "config", ...resource, key: name }),
      });
    }
  }
}
