import { parseConfigValue } from "@naru/config";
import { effectiveText, type BrokerConfigLayers, type ConfigTexts } from "./config-layers.ts";
import { groupConfigs, type GroupConfigKey } from "./group-configs.ts";

/** Returns the effective value of a group key, in Kafka's string format. Never fails. */
export function effectiveGroupText(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
  key: GroupConfigKey,
): string {
  const definition = groupConfigs[key];
  const override = overrides.get(key);
  if (override !== undefined) {
    const parsed = parseConfigValue(key, definition, override);
    if (parsed.problem === undefined) return parsed.text;
  }
  const { brokerKey } = definition;
  return (brokerKey === null ? null : effectiveText(layers, brokerKey)) ?? definition.default ?? "";
}

/** The configuration that the members of a consumer group receive. */
export interface EffectiveGroupConfig {
  readonly consumerSessionTimeoutMs: number;
  readonly consumerHeartbeatIntervalMs: number;
  readonly consumerAssignmentIntervalMs: number;
}

/**
 * Returns the effective configuration of a consumer group. Group overrides are clamped to the
 * broker's current bounds, but the broker's own defaults are not.
 */
export function effectiveGroupConfig(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): EffectiveGroupConfig {
  const value = (key: BoundedKey): number => boundedGroupValue(overrides, layers, key);
  return {
    consumerSessionTimeoutMs: value("consumer.session.timeout.ms"),
    consumerHeartbeatIntervalMs: value("consumer.heartbeat.interval.ms"),
    consumerAssignmentIntervalMs: value("consumer.assignment.interval.ms"),
  };
}

/** Returns a group's override, clamped to the broker's bounds, or else the broker's value. */
export function boundedGroupValue(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
  key: BoundedKey,
): number {
  const number = Number(effectiveGroupText(overrides, layers, key));
  if (!overrides.has(key)) return number;
  const { min, max } = boundsOf(layers, key);
  return number < min ? min : Math.min(number, max);
}

/** The broker keys that set the minimum and maximum of each bounded group key. */
export const boundKeys = {
  "consumer.heartbeat.interval.ms": [
    "group.consumer.min.heartbeat.interval.ms",
    "group.consumer.max.heartbeat.interval.ms",
  ],
  "consumer.session.timeout.ms": [
    "group.consumer.min.session.timeout.ms",
    "group.consumer.max.session.timeout.ms",
  ],
  "consumer.assignment.interval.ms": [
    "group.consumer.min.assignment.interval.ms",
    "group.consumer.max.assignment.interval.ms",
  ],
  "share.heartbeat.interval.ms": [
    "group.share.min.heartbeat.interval.ms",
    "group.share.max.heartbeat.interval.ms",
  ],
  "share.session.timeout.ms": [
    "group.share.min.session.timeout.ms",
    "group.share.max.session.timeout.ms",
  ],
  "share.assignment.interval.ms": [
    "group.share.min.assignment.interval.ms",
    "group.share.max.assignment.interval.ms",
  ],
  "share.record.lock.duration.ms": [
    "group.share.min.record.lock.duration.ms",
    "group.share.max.record.lock.duration.ms",
  ],
  "share.delivery.count.limit": [
    "group.share.min.delivery.count.limit",
    "group.share.max.delivery.count.limit",
  ],
  "share.partition.max.record.locks": [
    "group.share.min.partition.max.record.locks",
    "group.share.max.partition.max.record.locks",
  ],
} as const;

type BoundedKey = keyof typeof boundKeys;

/** The group keys that have bounds, in the order in which Kafka validates them. */
export const boundedGroupKeys = Object.keys(boundKeys) as readonly BoundedKey[];

/** Returns the broker's minimum and maximum for a group key, and the broker keys that set them. */
export function boundsOf(
  layers: BrokerConfigLayers,
  key: BoundedKey,
): { min: number; max: number; minKey: string; maxKey: string } {
  const [minKey, maxKey] = boundKeys[key];
  return {
    min: Number(effectiveText(layers, minKey)),
    max: Number(effectiveText(layers, maxKey)),
    minKey,
    maxKey,
  };
}
