import type { Runtime, Disk } from "@naru/runtime";
import type { MetadataRecordDraft } from "@naru/protocol/messages/metadata-records";
import { ONE_UUID } from "@naru/protocol";
import {
  scramCredentialRecord,
  type ScramUpsertion,
} from "../../controller/alter-scram-credentials.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { ensureTopicId } from "../../log/partition-metadata.ts";
import { featuresOfNewDirectories, type FeatureLevel } from "../../metadata/feature-levels.ts";
import { draftRecord } from "../../metadata/metadata-record.ts";
import type { Quorum, SnapshotDraft } from "../metadata-log/snapshot-file.ts";
import { encodeSnapshot, snapshotName } from "../metadata-log/snapshot-file.ts";
import { META_PROPERTIES, formatMetaProperties } from "./meta-properties.ts";
import { METADATA_DIRECTORY } from "./partition-directories.ts";

export const BOOTSTRAP_CHECKPOINT = "bootstrap.checkpoint";

/** The settings for formatting a new data directory. */
export interface NewDirectory {
  readonly path: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: string;
  /**
   * The controller's listener name, host and port, or null for a broker with remote controllers.
   */
  readonly voterEndpoint: VoterEndpoint | null;
  /** The initial voters of the quorum. Overrides `voterEndpoint`. */
  readonly voters?: readonly Voter[];
  /** The initial feature levels of the cluster. Default: `featuresOfNewDirectories`. */
  readonly features?: readonly FeatureLevel[] | undefined;
  /** The bootstrap records. Overrides `features`. */
  readonly records?: readonly MetadataRecordDraft[];
  /** The initial SCRAM users. If set, bootstrap records are written even without a voter. */
  readonly users?: readonly ScramUpsertion[];
}

/** A voter of the metadata quorum (KIP-853). */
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

/**
 * Matches Kafka's default server.properties, so that Kafka can open the directory with that file.
 */
export const defaultVoterEndpoint: VoterEndpoint = {
  name: "CONTROLLER",
  host: "localhost",
  port: 9093,
};

/** Returns the feature level records that `bootstrap.checkpoint` holds for a new cluster. */
export function bootstrapRecords(features = featuresOfNewDirectories): MetadataRecordDraft[] {
  return features.map(({ name, level }) =>
    draftRecord("FeatureLevelRecord", 0, { name, featureLevel: level }),
  );
}

/**
 * Formats a data directory, like `kafka-storage format --standalone`. meta.properties is written
 * last, so after a crash the next startup formats the directory again from scratch.
 */
export async function formatDirectory(runtime: Runtime, directory: NewDirectory): Promise<void> {
  const { disk } = runtime;
  const { path, voterEndpoint, nodeId: voterId, directoryId: voterDirectoryId } = directory;
  const localVoters =
    voterEndpoint === null ? [] : [{ voterId, voterDirectoryId, endpoints: [voterEndpoint] }];
  const { voters = localVoters } = directory;
  if (voters.length > 0 || directory.users !== undefined) await writeBootstrap(runtime, directory);
  if (voters.length > 0) await formatMetadata(runtime, path, voters);
  await disk.syncFolder(path);
  const meta = formatMetaProperties(directory);
  await replaceFile(disk, `${path}/${META_PROPERTIES}`, Buffer.from(meta));
}

function writeBootstrap(
  { clock, crypto, disk }: Runtime,
  {
    path,
    features,
    records: initialRecords = bootstrapRecords(features),
    users = [],
  }: NewDirectory,
): Promise<void> {
  const records = [...initialRecords, ...users.map((user) => scramCredentialRecord(crypto, user))];
  return writeSnapshot(disk, `${path}/${BOOTSTRAP_CHECKPOINT}`, {
    epoch: 0,
    timestampMs: clock.nowMs(),
    lastContainedLogTimestamp: 0,
    quorum: undefined,
    records,
  });
}

/** Returns the quorum records of kraft.version 1 for these voters. */
export function dynamicQuorum(voters: readonly Voter[]): Quorum {
  const kRaftVersionFeature = { minSupportedVersion: 0, maxSupportedVersion: 1 };
  return { kraftVersion: 1, voters: voters.map((voter) => ({ ...voter, kRaftVersionFeature })) };
}

/** Writes a snapshot atomically. */
export function writeSnapshot(disk: Disk, file: string, draft: SnapshotDraft): Promise<void> {
  return replaceFile(disk, file, Buffer.concat([...encodeSnapshot(draft)]));
}

/** Creates the metadata log of a new cluster with the given initial voters. */
async function formatMetadata(
  runtime: Runtime,
  path: string,
  initialVoters: readonly Voter[],
): Promise<void> {
  const { disk } = runtime;
  const timestampMs = runtime.clock.nowMs();
  const metadata = `${path}/${METADATA_DIRECTORY}`;
  disk.makeFolder(metadata);
  const initialSnapshot = snapshotName({ endOffset: 0, epoch: 0 });
  await writeSnapshot(disk, `${metadata}/${initialSnapshot}`, {
    epoch: 0,
    timestampMs,
    lastContainedLogTimestamp: timestampMs,
    quorum: dynamicQuorum(initialVoters),
    records: [],
  });
  await ensureTopicId(disk, metadata, ONE_UUID);
}
