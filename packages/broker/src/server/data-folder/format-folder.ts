import type { Runtime, Disk } from "@naru/runtime";
import type { MetadataRecordDraft } from "@naru/protocol/messages/metadata-records";
import { ONE_UUID } from "@naru/protocol";
import {
  scramCredentialRecord,
  type ScramUpsertion,
} from "../../controller/alter-scram-credentials.ts";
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
  /** The first voters of a quorum, in place of `voterEndpoint`. */
  readonly voters?: readonly Voter[];
  /** Of the cluster that begins here. Default: `featuresOfNewFolders`. */
  readonly features?: readonly FeatureLevel[] | undefined;
  /** The first metadata records, in place of those of `features`. */
  readonly records?: readonly MetadataRecordDraft[];
  /** Its first users. With this list a folder without a voter gets the first records, too. */
  readonly users?: readonly ScramUpsertion[];
}

/** A controller as its quorum knows it (KIP-853). */
export interface Voter {
  readonly voterId: number;
  readonly voterDirectoryId: string;
  readonly endpoints: readonly VoterEndpoint[];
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
  const { path, voterEndpoint, nodeId: voterId, directoryId: voterDirectoryId } = folder;
  const own =
    voterEndpoint === null ? [] : [{ voterId, voterDirectoryId, endpoints: [voterEndpoint] }];
  const { voters = own } = folder;
  if (voters.length > 0 || folder.users !== undefined) await writeBootstrap(runtime, folder);
  if (voters.length > 0) await formatMetadata(runtime, path, voters);
  await disk.syncFolder(path);
  const meta = formatMetaProperties(folder);
  await replaceFile(disk, `${path}/${META_PROPERTIES}`, Buffer.from(meta));
}

function writeBootstrap(
  { clock, crypto, disk }: Runtime,
  { path, features, records: first = bootstrapRecords(features), users = [] }: NewFolder,
): Promise<void> {
  const records = [...first, ...users.map((user) => scramCredentialRecord(crypto, user))];
  return writeSnapshot(disk, `${path}/${BOOTSTRAP_CHECKPOINT}`, {
    epoch: 0,
    timestampMs: clock.nowMs(),
    lastContainedLogTimestamp: 0,
    quorum: undefined,
    records,
  });
}

function writeSnapshot(disk: Disk, file: string, draft: SnapshotDraft): Promise<void> {
  return replaceFile(disk, file, Buffer.concat([...encodeSnapshot(draft)]));
}

/** The metadata log of a cluster that begins with these voters. */
async function formatMetadata(
  runtime: Runtime,
  path: string,
  first: readonly Voter[],
): Promise<void> {
  const { disk } = runtime;
  const timestampMs = runtime.clock.nowMs();
  const metadata = `${path}/${METADATA_FOLDER}`;
  disk.makeFolder(metadata);
  const kRaftVersionFeature = { minSupportedVersion: 0, maxSupportedVersion: 1 };
  const voters = first.map((voter) => ({ ...voter, kRaftVersionFeature }));
  const quorum = { kraftVersion: 1, voters };
  const origin = snapshotName({ endOffset: 0, epoch: 0 });
  await writeSnapshot(disk, `${metadata}/${origin}`, {
    epoch: 0,
    timestampMs,
    lastContainedLogTimestamp: timestampMs,
    quorum,
    records: [],
  });
  await claimFolder(disk, metadata, ONE_UUID);
}
