// Fixtures for the tests below `Log`: batches of exact sizes, files with given contents, and a
// minimal log for a flusher.
import { BATCH_HEADER_BYTES, LOG_OVERHEAD_BYTES, computeBatchCrc } from "@naru/protocol";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";

import { parentOf } from "./file-names.ts";
import { Flusher, type FlushableLog } from "./flusher.ts";
import { LogTail } from "./log-tail.ts";
import { DIRECTORY, batch } from "./log.fixture.ts";
import { FileLimits, HotTail, SyncQueue, defaultLogConfig } from "./log.ts";
import { Segment } from "./segment.ts";

/** The duration of every sync of a `StubLog`. */
export const SYNC_MS = 10;

const header = batch().subarray(0, BATCH_HEADER_BYTES);

/** Returns a batch with a valid header and CRC. Its records are zeros, and cannot be decoded. */
export function sizedBatch(baseOffset: number, sizeBytes = 100, lastOffsetDelta = 0): Buffer {
  const bytes = Buffer.alloc(sizeBytes);
  bytes.set(header);
  bytes.writeBigInt64BE(BigInt(baseOffset), 0);
  bytes.writeInt32BE(sizeBytes - LOG_OVERHEAD_BYTES, 8);
  bytes.writeInt32BE(lastOffsetDelta, 23);
  bytes.writeUInt32BE(computeBatchCrc(bytes, 0) >>> 0, 17);
  return bytes;
}

/** Creates or replaces a file and its directory, without a sync. */
export function putFile(disk: SimulatedDisk, path: string, ...content: Uint8Array[]): void {
  disk.makeFolder(parentOf(path));
  const file = disk.open(path, { mode: "any" });
  file.truncate(0);
  file.append(content);
  file.close();
}

/** Returns the disk after a power loss that drops everything unsynced. */
export function afterPowerLoss(disk: SimulatedDisk): SimulatedDisk {
  return disk.crash(Object.assign(new SimulatedRandom(0), { integer: () => 0 }));
}

/** Records the disk calls of the given kinds from now on, as `<kind> <file name>`. */
export function recordCalls(disk: SimulatedDisk, ...kinds: string[]): string[] {
  const calls: string[] = [];
  disk.failAt(({ kind, path }) => {
    if (kinds.includes(kind)) calls.push(`${kind} ${path.split("/").at(-1)}`);
    return false;
  }, "EIO");
  return calls;
}

/** A log whose state the test sets directly, with real segments and a real flusher. */
export class StubLog implements FlushableLog {
  readonly clock = new SimulatedClock();
  readonly disk = new SimulatedDisk({ clock: this.clock });
  readonly fileLimits = new FileLimits();
  readonly syncQueue = new SyncQueue();
  readonly flusher = new Flusher(this, { syncedEndOffset: 0, recoveryPoint: 0 });
  readonly failures: unknown[] = [];
  readonly #hotTail = new HotTail(1_048_576);
  readonly tail = new LogTail(this.#hotTail);
  activeSegment: Segment;
  logEndOffset = 0;
  writtenEndOffset = 0;
  isTruncating = false;
  readonly isCreationDurable = true;
  epochsAreWritten = true;
  segmentSyncedCount = 0;

  constructor() {
    this.disk.makeFolder(DIRECTORY);
    this.disk.slowBy(SYNC_MS);
    this.activeSegment = this.#newSegment();
  }

  stage(sizeBytes = 100): void {
    this.tail.stage(sizedBatch(this.logEndOffset, sizeBytes), this.logEndOffset);
    this.logEndOffset += 1;
  }

  writeStaged(): void {
    this.activeSegment.write(this.tail.staged());
    this.tail.markWritten();
    this.writtenEndOffset = this.logEndOffset;
  }

  /** Stages and writes a batch with one offset. */
  append(sizeBytes = 100): void {
    this.stage(sizeBytes);
    this.writeStaged();
  }

  roll(): void {
    this.activeSegment.seal();
    this.flusher.addRolledSegment(this.activeSegment);
    this.activeSegment = this.#newSegment();
  }

  async syncCreation(): Promise<void> {}

  syncDirectory(): Promise<void> {
    return this.disk.syncFolder(DIRECTORY);
  }

  async writeEpochs(): Promise<void> {
    this.epochsAreWritten = true;
  }

  onSegmentSynced(): void {
    this.segmentSyncedCount += 1;
  }

  fail(error: unknown): void {
    this.failures.push(error);
  }

  #newSegment(): Segment {
    const { disk, clock, fileLimits } = this;
    const shared = { disk, clock, fileLimits, pool: this.#hotTail.pool };
    const own = { directory: DIRECTORY, config: () => defaultLogConfig, warn() {} };
    return Segment.create({ ...shared, ...own, random: new SimulatedRandom(1) }, this.logEndOffset);
  }
}
