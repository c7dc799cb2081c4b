/** Why a data folder cannot be opened: the message says what was found and what to do. */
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
  /** The folder has files, and is not a Kafka data folder. */
  | "NOT_A_DATA_FOLDER"
  /** The folder belongs to another node or cluster, or to a role that Naru does not have. */
  | "WRONG_OWNER"
  /** Written by a Kafka that is newer than this broker. */
  | "TOO_NEW"
  | "DAMAGED";

/** The repair for a controller without its metadata. A backup would repeat leader epochs. */
export const RESTORE_CONTROLLER =
  "If the controller's directory was lost or damaged, keep the brokers' directories as they are, stop the " +
  "controller, and restore it into an empty directory: naru start --role controller --data-dir NEW " +
  "--restore-from DIR (once for each broker's directory).";

/** The steps for a KRaft directory of Kafka 3.x, which cannot set the required level itself. */
export const UPGRADE_FROM_KAFKA_3 =
  "Start Apache Kafka 4 on this directory, run 'kafka-features.sh --bootstrap-server HOST:PORT " +
  "upgrade --release-version 4.0', stop Kafka, and start Naru again. Kafka 3.x cannot open the upgraded directory.";

/** The repair for a damaged metadata log. */
export const RESTORE_METADATA = `${RESTORE_CONTROLLER} Only a single node may be restored from a backup.`;
