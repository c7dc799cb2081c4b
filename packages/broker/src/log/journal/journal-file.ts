import { isDiskError, type Disk, type DiskFile } from "@naru/runtime";
import type { DiskReserve } from "../disk-reserve.ts";
import { parentOf } from "../file-names.ts";
import {
  BLOCK_BYTES,
  HEAD_BYTES,
  JOURNAL_VERSION,
  encodeFileBytes,
  encodeHeader,
  paddedBytes,
  sealFrame,
} from "./journal-format.ts";

/** Syncing a file that does not grow is cheaper, so the file is extended with zeros in advance. */
const GROWTH_BYTES = 1_048_576;

/** The file position and sequence number of a frame. */
export interface JournalPosition {
  readonly position: number;
  readonly sequence: number;
}

interface JournalFileOptions {
  readonly path: string;
  readonly journalId: number;
  readonly bytesMax: number;
  readonly reserve?: DiskReserve | undefined;
}

/** The journal's file: a ring of frames between `first` and `end`. */
export class JournalFile {
  readonly journalId: number;
  readonly #file: DiskFile;
  readonly #bytesMax: number;
  readonly #options: JournalFileOptions;
  #first: JournalPosition = { position: BLOCK_BYTES, sequence: 1 };
  #end = this.#first;
  #recordedBytes = 0;

  private constructor(file: DiskFile, options: JournalFileOptions) {
    this.#file = file;
    this.#options = options;
    this.journalId = options.journalId;
    this.#bytesMax = options.bytesMax - (options.bytesMax % BLOCK_BYTES);
  }

  /** Creates an empty journal, durably. Resolves to undefined if the disk is full. */
  static async create(disk: Disk, options: JournalFileOptions): Promise<JournalFile | undefined> {
    let file: DiskFile | undefined;
    try {
      file = disk.open(options.path, { mode: "any" });
      const journal = new JournalFile(file, options);
      journal.#grow(BLOCK_BYTES);
      await journal.free(journal.end);
      await disk.syncFolder(parentOf(options.path));
      return journal;
    } catch (error) {
      file?.close();
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      if (file !== undefined) await disk.unlink(options.path);
      return undefined;
    }
  }

  /** The position and sequence number of the next frame. */
  get end(): JournalPosition {
    return this.#end;
  }

  get isEmpty(): boolean {
    return this.#first.sequence === this.#end.sequence;
  }

  /** The size of the frames that are not freed yet. */
  get usedBytes(): number {
    const bytes = this.#end.position - this.#first.position;
    return bytes < 0 ? bytes + this.#bytesMax : bytes;
  }

  /**
   * Writes the first `lengthBytes` of `buffer` as a frame, padded to whole blocks. Returns false if
   * the journal or the disk is full.
   */
  write(buffer: Uint8Array, lengthBytes: number): boolean {
    const bytes = paddedBytes(lengthBytes);
    const position = this.#positionFor(bytes);
    if (position === undefined) return false;
    try {
      this.#grow(position + bytes);
    } catch (error) {
      if (isDiskError(error) && error.code === "ENOSPC") return false;
      throw error;
    }
    this.#end = { position: position + bytes, sequence: this.#end.sequence + 1 };
    this.writeLast(buffer, lengthBytes);
    return true;
  }

  /** Writes the last frame in place. Its length must not change, and it must not be committed. */
  writeLast(buffer: Uint8Array, lengthBytes: number): void {
    const bytes = paddedBytes(lengthBytes);
    const id = { journalId: this.journalId, sequence: this.#end.sequence - 1 };
    sealFrame(buffer.subarray(0, lengthBytes), id);
    const frame = buffer.fill(0, lengthBytes, bytes).subarray(0, bytes);
    this.#file.writeAt(frame, this.#end.position - bytes);
  }

  /** Records durably that the frames before `first` are obsolete, and makes their space free. */
  async free(first: JournalPosition): Promise<void> {
    const { journalId } = this;
    const header = { version: JOURNAL_VERSION, journalId, firstSequence: first.sequence };
    this.#file.writeAt(encodeHeader(header), 0);
    await this.#file.sync();
    this.#recordSize();
    this.#first = first;
    // Restart at the beginning of the ring, which keeps the file small under light load.
    if (this.isEmpty) this.#first = this.#end = { ...first, position: BLOCK_BYTES };
  }

  async sync(): Promise<void> {
    await this.#file.sync();
    this.#recordSize();
  }

  close(): void {
    this.#file.close();
  }

  /** Must follow a sync, or a power loss could leave the file shorter than its header says. */
  #recordSize(): void {
    if (this.#recordedBytes === this.#file.bytes) return;
    this.#recordedBytes = this.#file.bytes;
    this.#file.writeAt(encodeFileBytes(this.#recordedBytes), HEAD_BYTES);
  }

  /** The end never catches up with the first frame, so equal positions mean an empty ring. */
  #positionFor(bytes: number): number | undefined {
    const [first, end] = [this.#first.position, this.#end.position];
    if (end < first) return end + bytes < first ? end : undefined;
    if (end + bytes <= this.#bytesMax) return end;
    return BLOCK_BYTES + bytes < first ? BLOCK_BYTES : undefined;
  }

  #grow(bytesMin: number): void {
    const { bytes } = this.#file;
    if (bytes >= bytesMin) return;
    const targetBytes = Math.min(Math.ceil(bytesMin / GROWTH_BYTES) * GROWTH_BYTES, this.#bytesMax);

    const { reserve, path } = this.#options;
    reserve?.claimOrThrow("produce", path, targetBytes - bytes);

    try {
      this.#file.append([new Uint8Array(targetBytes - bytes)]);
    } catch (error) {
      // Release the partial growth, so that the logs can use the remaining disk space.
      this.#file.truncate(bytes);
      throw error;
    }
  }
}
