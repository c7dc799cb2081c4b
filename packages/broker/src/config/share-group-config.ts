import { parseIsoDuration } from "@naru/config";
import type { BrokerConfigLayers, ConfigTexts } from "./config-layers.ts";
import { boundedGroupValue, effectiveGroupText } from "./group-config.ts";

/** Where a share partition without a start offset begins. */
export type ShareOffsetReset = "earliest" | "latest" | { readonly durationMs: number };

/** The effective settings of a share group. */
export interface ShareGroupConfig {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly assignmentIntervalMs: number;
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  readonly partitionMaxRecordLocks: number;
  readonly autoOffsetReset: ShareOffsetReset;
  readonly isolationLevel: "read_committed" | "read_uncommitted";
  readonly isRenewEnabled: boolean;
  /** Empty if the group has no dead-letter topic. */
  readonly deadLetterTopic: string;
  readonly copiesDeadLetters: boolean;
}

/** Returns a share group's settings: its overrides within the broker's bounds, or the defaults. */
export function effectiveShareGroupConfig(
  overrides: ConfigTexts,
  layers: BrokerConfigLayers,
): ShareGroupConfig {
  const number = boundedGroupValue.bind(undefined, overrides, layers);
  const text = effectiveGroupText.bind(undefined, overrides, layers);

  return {
    sessionTimeoutMs: number("share.session.timeout.ms"),
    heartbeatIntervalMs: number("share.heartbeat.interval.ms"),
    assignmentIntervalMs: number("share.assignment.interval.ms"),
    recordLockDurationMs: number("share.record.lock.duration.ms"),
    deliveryCountLimit: number("share.delivery.count.limit"),
    partitionMaxRecordLocks: number("share.partition.max.record.locks"),
    autoOffsetReset: parseShareOffsetReset(text("share.auto.offset.reset")) ?? "latest",
    isolationLevel: text("share.isolation.level") as ShareGroupConfig["isolationLevel"],
    isRenewEnabled: text("share.renew.acknowledge.enable") === "true",
    deadLetterTopic: text("errors.deadletterqueue.topic.name"),
    copiesDeadLetters: text("errors.deadletterqueue.copy.record.enable") === "true",
  };
}

/** Parses `share.auto.offset.reset`. Returns undefined for an invalid value. */
export function parseShareOffsetReset(text: string): ShareOffsetReset | undefined {
  if (text === "earliest" || text === "latest") return text;
  const durationMs = parseIsoDuration(/^by_duration:(.*)$/.exec(text)?.[1] ?? "");
  return durationMs === undefined ? undefined : { durationMs };
}
