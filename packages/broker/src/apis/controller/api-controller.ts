import type { Clock, Logger } from "@naru/runtime";
import type { ApiBroker } from "../api-broker.ts";

/** Committed metadata from an offset on, or why it cannot be read from there. */
export type MetadataRead =
  | { readonly kind: "records"; readonly records: readonly Uint8Array[] }
  /** The reader's log parts from this one: the reader cuts its log off there. */
  | { readonly kind: "diverging"; readonly epoch: number; readonly endOffset: number }
  /** The offset is below the log: the reader takes the snapshot first. */
  | { readonly kind: "snapshot"; readonly id: SnapshotId };

export interface SnapshotId {
  readonly endOffset: number;
  readonly epoch: number;
}

/** The metadata log as brokers read it. All that can be read is committed. */
export interface MetadataSource {
  readonly epoch: number;
  readonly endOffset: number;
  read(from: { readonly offset: number; readonly epoch: number }, maxBytes: number): MetadataRead;
  /** A part of a snapshot; undefined when there is none of this id. */
  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
  ): { readonly bytes: Uint8Array; readonly sizeBytes: number } | undefined;
  /** Calls back once when the log goes beyond `offset`. Returns how to stop waiting. */
  onLonger(offset: number, callback: () => void): () => void;
}

/** The controller as the APIs of its own listener see it. */
export interface ApiController extends Pick<
  ApiBroker,
  "controller" | "image" | "kraftVersion" | "nodeId" | "clusterId" | "configLayers"
> {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metadataLog: MetadataSource;
  /** A broker has sent a heartbeat on this connection. */
  heardOf(brokerId: number, connectionId: string): void;
  /** Where this controller is reached. */
  readonly endpoint: { readonly host: string; readonly port: number };
}
