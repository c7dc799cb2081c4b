import { configSources, type DescribedConfig } from "./describe-configs.ts";

/** The metadata.version 4.4-IV0. */
const KAFKA_4_4 = 31;

/** The keys that Apache Kafka 4.4 added, except the dead-letter topic keys. */
const keysSinceKafka44: ReadonlySet<string> = new Set([
  "group.streams.assignors",
  "group.streams.rack.aware.assignment.tags",
  "group.streams.topology.description.plugin.class",
  "log.remote.copy.lag.bytes",
  "log.remote.copy.lag.ms",
  "max.decompressed.message.bytes",
  "remote.copy.lag.bytes",
  "remote.copy.lag.ms",
  "sasl.oauthbearer.allow.unverified.audience",
  "sasl.oauthbearer.allow.unverified.issuer",
  "streams.assignor.name",
  "streams.rack.aware.assignment.tags",
]);

/**
 * Returns whether DescribeConfigs includes an entry. Kafka 4.4 keys at their default value are
 * omitted until the cluster has reached the 4.4 feature levels, because older nodes reject these
 * keys if a client copies them into a request.
 */
export function isListed(
  { name, configSource }: DescribedConfig,
  cluster: { readonly metadataVersion: number; readonly hasDeadLetters: boolean },
): boolean {
  if (configSource !== configSources.DEFAULT_CONFIG) return true;
  if (name.startsWith("errors.deadletterqueue.")) return cluster.hasDeadLetters;
  return cluster.metadataVersion >= KAFKA_4_4 || !keysSinceKafka44.has(name);
}
