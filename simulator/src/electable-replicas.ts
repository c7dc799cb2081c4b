import { batchesIn } from "@naru/protocol";
import { decodeMetadataRecord } from "@naru/protocol/messages/metadata-records";
import {
  emptyImage,
  type MetadataImage,
} from "../../packages/broker/src/metadata/metadata-image.ts";
import { MetadataReplay } from "../../packages/broker/src/metadata/metadata-replay.ts";
import { readMetadataBatch } from "../../packages/broker/src/server/metadata-log/metadata-batch.ts";
import type { Read } from "./checkers.ts";
import { CONTROLLER, type SimulatedCluster } from "./simulated-cluster.ts";

const LOOK_MS = 200;
const SEGMENTS = /\.log$/;

/**
 * The invariant behind the other promises: every replica that may be elected (ISR and ELR, by the
 * controller's disk) has synced every record that was acknowledged or read.
 *
 * A breach loses a record only if the right machine fails within milliseconds. Looking at the disks
 * finds it without that luck.
 */
export class ElectableReplicas {
  readonly #cluster: SimulatedCluster;
  readonly #topic: string;
  readonly #replay = new MetadataReplay(emptyImage);
  /** The last promised record of each partition. */
  readonly #promised = new Map<number, Read>();
  #replayedBytes = 0;

  constructor(cluster: SimulatedCluster, topic: string) {
    this.#cluster = cluster;
    this.#topic = topic;
  }

  promised(record: Read): void {
    const last = this.#promised.get(record.partition);
    if (last === undefined || last.offset < record.offset)
      this.#promised.set(record.partition, record);
  }

  /** Rejects at the first breach. */
  async watch(until: AbortSignal): Promise<void> {
    while (!until.aborted) {
      await this.#cluster.sim.clock.after(LOOK_MS);
      const { topics, brokers } = this.#image();
      for (const record of this.#promised.values()) {
        const { isr, elr } = topics.byName(this.#topic)!.partitions.get(record.partition)!;
        const lacking = [...isr, ...elr].find(
          (id) =>
            !this.#has(id, record) && this.#hasDirectory(id, brokers.get(id)!.directories[0]!),
        );
        if (lacking === undefined) continue;
        throw new Error(
          `unsafe replica: broker ${lacking} may be elected (ISR ${isr.join()}, ELR ${elr.join()}) and ` +
            `has not synced '${record.value}' at ${record.partition}-${record.offset}.`,
        );
      }
    }
  }

  #has(brokerId: number, { partition, offset, value }: Read): boolean {
    const folder = `/data/${this.#topic}-${partition}`;
    for (const bytes of this.#cluster
      .disk(`b${brokerId}`)
      .syncedFiles(folder, SEGMENTS)
      .toReversed()) {
      for (const batch of batchesIn(bytes)) {
        if (batch.baseOffset <= offset && offset < batch.nextOffset)
          return Buffer.from(batch.recordsBytes).includes(value);
      }
    }
    return false;
  }

  /** False from the replacement of a disk until its broker registers, and leaves ISR and ELR. */
  #hasDirectory(brokerId: number, directoryId: string): boolean {
    const files = this.#cluster.disk(`b${brokerId}`).syncedFiles("/data", /^meta\.properties$/);
    return Buffer.concat(files).includes(directoryId);
  }

  #image(): MetadataImage {
    // No run is long enough for a second segment.
    const [bytes] = this.#cluster
      .disk(CONTROLLER)
      .syncedFiles("/data/__cluster_metadata-0", SEGMENTS);
    for (;;) {
      const batch = readMetadataBatch(bytes!, this.#replayedBytes);
      if (typeof batch === "string") return this.#replay.image;
      this.#replayedBytes += batch.bytes;
      if (batch.controlTypes !== undefined) continue;
      const records = batch.values.map((value) => decodeMetadataRecord(value));
      this.#replay.batch(records, { lastOffset: batch.nextOffset - 1, epoch: batch.epoch });
    }
  }
}
