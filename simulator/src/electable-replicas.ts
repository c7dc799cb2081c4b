import { batchesIn } from "@naru/protocol";
import type { SimulatedDisk } from "@naru/runtime/simulated";
import { decodeHeader, readEntries } from "../../packages/broker/src/log/journal/journal-format.ts";
import { parseMarkerName } from "../../packages/broker/src/log/journal/journal-marker.ts";
import type { ConsumedRecord } from "./checkers.ts";
import type { SimulatedCluster } from "./simulated-cluster.ts";

const POLL_MS = 200;
const SEGMENTS = /\.log$/;
const JOURNAL = /^naru-journal$/;

/**
 * Checks the invariant that durability depends on: every electable replica (the ISR and ELR on the
 * controller's disk) has synced every record that was acknowledged or read.
 *
 * A violation loses a record only if a particular machine fails within milliseconds. Inspecting the
 * disks detects it without that coincidence.
 */
export class ElectableReplicas {
  readonly #cluster: SimulatedCluster;
  readonly #topic: string;
  /** The last acknowledged or consumed record of each partition. */
  readonly #lastDurable = new Map<number, ConsumedRecord>();

  constructor(cluster: SimulatedCluster, topic: string) {
    this.#cluster = cluster;
    this.#topic = topic;
  }

  expectDurable(record: ConsumedRecord): void {
    const last = this.#lastDurable.get(record.partition);
    if (last === undefined || last.offset < record.offset)
      this.#lastDurable.set(record.partition, record);
  }

  /** Polls the disks, and rejects at the first violation. */
  async watch(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#cluster.sim.clock.after(POLL_MS);
      const { topics } = this.#cluster.image;
      for (const record of this.#lastDurable.values()) {
        const { isr, elr } = topics.byName(this.#topic)!.partitions.get(record.partition)!;
        const unsafeBrokerId = [...isr, ...elr].find(
          (id) => !this.#cluster.hasUnreportedDamage(`b${id}`) && !this.#hasSynced(id, record),
        );
        if (unsafeBrokerId === undefined) continue;
        throw new Error(
          `unsafe replica: broker ${unsafeBrokerId} may be elected (ISR ${isr.join()}, ELR ${elr.join()}) and ` +
            `has not synced '${record.value}' at ${record.partition}-${record.offset}.`,
        );
      }
    }
  }

  #hasSynced(brokerId: number, record: ConsumedRecord): boolean {
    const disk = this.#cluster.disk(`b${brokerId}`);
    const directory = `/data/${this.#topic}-${record.partition}`;
    return (
      containsRecord(disk.syncedFiles(directory, SEGMENTS), record) ||
      containsRecord(journaledBatches(disk, directory), record)
    );
  }
}

function containsRecord(files: readonly Uint8Array[], { offset, value }: ConsumedRecord): boolean {
  for (const bytes of files.toReversed()) {
    for (const batch of batchesIn(bytes)) {
      if (batch.baseOffset <= offset && offset < batch.nextOffset)
        return Buffer.from(batch.recordsBytes).includes(value);
    }
  }
  return false;
}

/** Returns the batches that replaying the synced part of the journal would restore to a log. */
function journaledBatches(disk: SimulatedDisk, directory: string): Uint8Array[] {
  if (disk.stat(directory) === undefined) return [];
  const [marker] = disk.list(directory).flatMap(({ name }) => parseMarkerName(name) ?? []);
  const [bytes = new Uint8Array()] = disk.syncedFiles("/data", JOURNAL);
  const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const header = decodeHeader(file);
  if (header === undefined || header.journalId !== marker?.journalId) return [];
  return readEntries(file, header)
    .entries.filter(({ key, generation }) => key === marker.key && generation === marker.generation)
    .map((entry) => entry.bytes);
}
