import { streamsSettings, type StreamsSettings } from "../options/streams-options.ts";
import { changelogTopic, type StoreSpec } from "../state/store-spec.ts";
import { topicsOf, type Plan, type SubTopology } from "../topology/plan.ts";
import type { Topology } from "../topology/topology.ts";

/** A repartition or changelog topic, which the application creates. */
export interface InternalTopic {
  readonly name: string;
  readonly configs: Readonly<Record<string, string>>;
  /** Alternatives for a cluster that rejects `configs`. */
  readonly fallbackConfigs?: readonly InternalTopic["configs"][];
  /** Set for a changelog, which has one partition per task of this sub-topology. */
  readonly changelogOf?: SubTopology;
  /** Set for the changelog of a window or session store. */
  readonly storeRetentionMs?: number;
}

const commonConfigs = { "message.timestamp.type": "CreateTime" };
const repartitionConfigs = {
  ...commonConfigs,
  "cleanup.policy": "delete",
  "retention.ms": "-1",
};
/** Frees the disk space of purged records sooner. MSK Serverless does not allow this key. */
const smallSegments = { "segment.bytes": "52428800" };

/** Returns the repartition and changelog topics, with Java's names and configuration. */
export function internalTopics(plan: Plan, settings: StreamsSettings): InternalTopic[] {
  const { applicationId } = settings;

  return plan.subTopologies().flatMap((subTopology) => [
    ...topicsOf(
      applicationId,
      subTopology.sources.filter(({ isInternal }) => isInternal),
    ).map((name) => ({
      name,
      configs: { ...repartitionConfigs, ...smallSegments, ...settings.topic },
      fallbackConfigs: [{ ...repartitionConfigs, ...settings.topic }],
    })),
    ...subTopology.stores
      .filter(({ name, logging }) => logging !== false && !plan.restoredFrom.has(name))
      .map((store) => ({
        name: changelogTopic(applicationId, store),
        configs: changelogConfigs(store, settings),
        changelogOf: subTopology,
        ...("retentionMs" in store.shape && { storeRetentionMs: store.shape.retentionMs }),
      })),
  ]);
}

/** Returns the names of the internal topics that a topology has under an application ID. */
export function internalTopicNames({ plan }: Topology, applicationId: string): string[] {
  return internalTopics(plan, streamsSettings({ applicationId })).map(({ name }) => name);
}

function changelogConfigs(
  { shape, logging }: StoreSpec,
  settings: StreamsSettings,
): Record<string, string> {
  const overrides = logging === false ? {} : logging;
  if (!("retentionMs" in shape))
    return { ...commonConfigs, "cleanup.policy": "compact", ...settings.topic, ...overrides };
  const retentionMs = shape.retentionMs + settings.windowstoreChangelogAdditionalRetentionMs;
  return {
    ...commonConfigs,
    // Each duplicate has a unique key, so compaction would remove nothing.
    "cleanup.policy":
      shape.kind === "window" && shape.retainDuplicates ? "delete" : "compact,delete",
    ...settings.topic,
    "retention.ms": String(retentionMs),
    ...overrides,
  };
}
