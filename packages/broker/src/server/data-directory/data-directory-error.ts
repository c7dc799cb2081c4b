/** Thrown if a data directory cannot be opened. The message gives the cause and the remedy. */
export class DataFolderError extends Error {
  override readonly name = "DataFolderError";
  readonly code: DataFolderErrorCode;
  readonly retriable = false;

  constructor(code: DataFolderErrorCode, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.code = code;
  }
}

export type DataFolderErrorCode =
  /** The directory is not empty, and is not a Kafka data directory. */
  | "NOT_A_DATA_FOLDER"
  /** The directory belongs to another node or cluster, or to a node with a different role. */
  | "WRONG_OWNER"
  /** The directory was written by a Kafka version that this broker does not support yet. */
  | "TOO_NEW"
  | "DAMAGED";

/** Advice for a quorum of Apache Kafka's controllers that has lost committed metadata. */
export const REBUILD_QUORUM_ADVICE =
  "Stop all nodes, keep their directories as they are, and run 'naru quorum rebuild'.";

/** Advice for a quorum that may never elect a leader again. */
export const LOST_MAJORITY =
  "If most voters have permanently lost their metadata, stop all nodes and run 'naru quorum rebuild'.";

/** Advice for a controller that lost its metadata. Restoring a backup would reuse leader epochs. */
export const RESTORE_CONTROLLER_ADVICE =
  "If the controller's directory was lost or damaged, keep the brokers' directories as they are, stop the " +
  "controller, and restore it into an empty directory: naru start --role controller --data-dir NEW " +
  "--restore-from DIR (once for each broker's directory). For Apache Kafka's controllers, use 'naru quorum rebuild' instead.";

/** Advice for a Kafka 3.x KRaft directory. Kafka 3.x cannot set the required metadata.version. */
export const KAFKA_3_UPGRADE_ADVICE =
  "Start Apache Kafka 4 on this directory, run 'kafka-features.sh --bootstrap-server HOST:PORT " +
  "upgrade --release-version 4.0', stop Kafka, and start Naru again. Kafka 3.x cannot open the upgraded directory.";

/** Advice for a single node whose metadata log is missing. */
export const RESTORE_SINGLE_NODE_ADVICE =
  "On a single node, put the missing metadata files back, or restore a backup into an empty directory. " +
  'To recover the records without either, see "Lost metadata" in docs/operating/damaged-data.md.';

/** Advice for a corrupt metadata log. */
export const RESTORE_METADATA_ADVICE = `${RESTORE_CONTROLLER_ADVICE} Only a single node may be restored from a backup.`;
