import type { Runtime } from "@naru/runtime";
import type { MetadataRecordDraft } from "@naru/protocol/messages/metadata-records";
import { ONE_UUID } from "@naru/protocol";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { claimFolder } from "../../log/partition-metadata.ts";
import { featuresOfNewFolders, type FeatureLevel } from "../../metadata/feature-levels.ts";
import { draftRecord } from "../../metadata/metadata-record.ts";
import type { SnapshotDraft } from "../metadata-log/snapshot-file.ts";
import { encodeSnapshot, snapshotName } from "../metadata-log/snapshot-file.ts";
import { META_PROPERTIES, formatMetaProperties } from "./meta-properties.ts";
import { METADATA_FOLDER } from "./partition-folders.ts";

export const BOOTSTRAP_CHECKPOINT = "bootstrap.checkpoint";

/** The identity of a new data folder. */
export interface NewFolder {
  readonly path: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: string;
  /**
   * How Kafka's own settings call and reach the controller: listener name, host and port. null for
   * a broker whose controllers are elsewhere.
   */
  readonly voterEndpoint: VoterEndpoint | null;
  /** Of the cluster that begins here. Default: `featuresOfNewFolders`. */
  readonly features?: readonly FeatureLevel[] | undefined;
}

export interface VoterEndpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** As in Kafka's stock server.properties, so that they start Kafka on the folder as they are. */
export const stockVoterEndpoint: VoterEndpoint = {
  name: "CONTROLLER",
  host: "localhost",
  port: 9093,
};

/** The first records of a new cluster, which `bootstrap.checkpoint` holds for its first leader. */
export function bootstrapRecords(features = featuresOfNewFolders): MetadataRecordDraft[] {
  return features.map(({ name, level }) =>
    draftRecord("FeatureLevelRecord", 0, { name, featureLevel: level }),
  );
}

/**
 * Makes a folder a Kafka data folder, as `kafka-storage format --standalone` does. meta.properties
 * comes last: a folder without it is formatted again from the start, so a crash leaves no half.
 */
export async function formatFolder(runtime: Runtime, folder: NewFolder): Promise<void> {
  const { disk } = runtime;
  const { path, voterEndpoint } = folder;
  if (voterEndpoint !== null) await formatMetadata(runtime, folder, voterEndpoint);
  await disk.syncFolder(path);
  const meta = formatMetaProperties(folder);
  await replaceFile(disk, `${path}/${META_PROPERTIES}`, Buffer.from(meta));
}

/** The metadata log of a cluster that begins with this node as its only voter. */
async function formatMetadata(
  runtime: Runtime,
  { path, nodeId, directoryId, features }: NewFolder,
  voterEndpoint: VoterEndpoint,
): Promise<void> {
  const { disk } = runtime;
  const timestampMs = runtime.clock.nowMs();
  const metadata = `${path}/${METADATA_FOLDER}`;
  disk.makeFolder(metadata);
  const replace = (name: string, draft: SnapshotDraft, at = path): Promise<void> =>
    replaceFile(disk, `${at}/${name}`, Buffer.concat([...encodeSnapshot(draft)]));
  const first = { epoch: 0, timestampMs, lastContainedLogTimestamp: 0 };
  await replace(BOOTSTRAP_CHECKPOINT, {
    ...first,
    quorum: undefined,
    records: bootstrapRecords(features),
  });
  const voters = [
    {
      voterId: nodeId,
      voterDirectoryId: directoryId,
      endpoints: [voterEndpoint],
      kRaftVersionFeature: { minSupportedVersion: 0, maxSupportedVersion: 1 },
    },
  ];
  const quorum = { kraftVersion: 1, voters };
  const origin = snapshotName({ endOffset: 0, epoch: 0 });
  await replace(
    origin,
    { ...first, lastContainedLogTimestamp: timestampMs, quorum, records: [] },
    metadata,
  );
  await claimFolder(disk, metadata, ONE_UUID);
}
