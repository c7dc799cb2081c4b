import type { Clock, Logger } from "@naru/runtime";
import type { ApiBroker } from "../api-broker.ts";

/** The result of a metadata log read: committed records, or the reason why there are none. */
export type MetadataRead =
  | { readonly kind: "records"; readonly records: readonly Uint8Array[] }
  /** The reader's log diverges from this log, and must be truncated to `endOffset`. */
  | { readonly kind: "diverging"; readonly epoch: number; readonly endOffset: number }
  /** The offset is below the log start offset, so the reader must fetch the snapshot first. */
  | { readonly kind: "snapshot"; readonly id: SnapshotId };

export interface SnapshotId {
  readonly endOffset: number;
  readonly epoch: number;
}

/** The metadata log as exposed to brokers. Only committed records can be read. */
export interface MetadataSource {
  readonly epoch: number;
  readonly endOffset: number;
  read(from: { readonly offset: number; readonly epoch: number }, maxBytes: number): MetadataRead;
  /** Reads a chunk of a snapshot. Returns undefined if the snapshot does not exist. */
  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
  ): { readonly bytes: Uint8Array; readonly sizeBytes: number } | undefined;
  /** Calls back once after the next committed append. Returns a function that cancels it. */
  onNextAppend(callback: () => void): () => void;
}

/** The controller's interface for the API handlers of the controller listener. */
export interface ApiController extends Pick<
  ApiBroker,
  "controller" | "image" | "kraftVersion" | "nodeId" | "clusterId" | "configLayers"
> {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metadataLog: MetadataSource;
  /** Records that a broker sent a heartbeat on this connection. */
  recordHeartbeat(brokerId: number, connectionId: string): void;
  /** The advertised address of this controller. */
  readonly endpoint: { readonly host: string; readonly port: number };
}
