import type { MetadataImage } from "../metadata/metadata-image.ts";

/** The metadata log of a single-voter controller. A record is committed once it is appended. */
export interface ControllerLog {
  /** The metadata image at the time the log was opened. */
  readonly image: MetadataImage;
  readonly epoch: number;
  readonly endOffset: number;
  readonly quorum: {
    readonly kraftVersion: number;
    readonly voters: readonly Voter[] | undefined;
  };
  /** Starts a new epoch with this node as leader. */
  becomeLeader(): Promise<void>;
  /**
   * Appends encoded records atomically, as one batch. Rejects if the state of the log is unknown
   * after an error.
   */
  append(values: readonly Uint8Array[]): Promise<"committed" | "disk-full">;
  /** Writes a snapshot of a committed image if one is due. */
  snapshotWhenDue(image: MetadataImage): Promise<void>;
}

interface Voter {
  readonly voterId: number;
  readonly voterDirectoryId: string;
  readonly endpoints: readonly {
    readonly name: string;
    readonly host: string;
    readonly port: number;
  }[];
}

/** Maximum size of a metadata log batch that Kafka can read. */
export const METADATA_BATCH_BYTES_MAX = 8_388_608;

/** Returns an upper bound on the size of a value as a record in a batch. */
export function recordBytesAtMost(value: Uint8Array): number {
  return value.length + 32;
}
