import { decodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import type { MetadataDelta } from "../../packages/broker/src/metadata/metadata-delta.ts";
import {
  emptyImage,
  type MetadataImage,
} from "../../packages/broker/src/metadata/metadata-image.ts";
import { MetadataReplay } from "../../packages/broker/src/metadata/metadata-replay.ts";
import { readMetadataBatch } from "../../packages/broker/src/server/metadata-log/metadata-batch.ts";
import type { SimulatedDisk } from "@naru/runtime/simulated";

/** Reads the cluster's metadata from the synced files of the controller. */
export class ControllerImage {
  readonly #replay = new MetadataReplay(emptyImage);
  #replayedBytes = 0;

  /** Calls `onDelta` for each batch since the last call. */
  read(disk: SimulatedDisk, onDelta?: (delta: MetadataDelta) => void): MetadataImage {
    // No run is long enough for a second segment.
    const [bytes] = disk.syncedFiles("/data/__cluster_metadata-0", /\.log$/);
    for (;;) {
      const batch = readMetadataBatch(bytes!, this.#replayedBytes);
      if (typeof batch === "string") return this.#replay.image;
      this.#replayedBytes += batch.bytes;
      if (batch.controlTypes !== undefined) continue;
      const records = batch.values.map((value) => decodeMetadataRecord(value));
      const end = { lastOffset: batch.nextOffset - 1, epoch: batch.epoch };
      const delta = this.#replay.replayBatch(records, end);
      if (delta !== undefined) onDelta?.(delta);
    }
  }
}
