import type { ConfigTexts } from "./config-layers.ts";

/** The number of replicas with which a partition stays writable after the loss of a broker. */
export const FULL_REPLICATION = 3;

export interface Replication {
  readonly factor: number;
  readonly minIsr: number;
}

/** Returns the default replication of a cluster with this many brokers. */
export function replicationFor(brokerCount: number): Replication {
  const factor = Math.min(FULL_REPLICATION, brokerCount);
  return { factor, minIsr: Math.max(1, factor - 1) };
}

/** Returns the settings that apply a replication to the internal topics. */
export function internalTopicSettings({ factor, minIsr }: Replication): [string, string][] {
  return [
    ["offsets.topic.replication.factor", String(factor)],
    ["transaction.state.log.replication.factor", String(factor)],
    ["transaction.state.log.min.isr", String(minIsr)],
    ["share.coordinator.state.topic.replication.factor", String(factor)],
    ["share.coordinator.state.topic.min.isr", String(minIsr)],
  ];
}

/** Returns the settings that apply a replication to new topics and to the internal topics. */
export function replicationSettings(replication: Replication): [string, string][] {
  return [
    ["default.replication.factor", String(replication.factor)],
    ["min.insync.replicas", String(replication.minIsr)],
    ...internalTopicSettings(replication),
  ];
}

/** Returns whether a node that started alone has been joined by enough brokers to replicate. */
export function hasGrown(brokers: { readonly size: number }): boolean {
  return brokers.size >= FULL_REPLICATION;
}

/** Adds the defaults of a grown node. Its minimum ISR is stored in the metadata instead. */
export function withGrownDefaults(staticConfig: ConfigTexts): ConfigTexts {
  return new Map([
    ["default.replication.factor", String(FULL_REPLICATION)],
    ...internalTopicSettings(replicationFor(FULL_REPLICATION)),
    ...staticConfig,
  ]);
}
