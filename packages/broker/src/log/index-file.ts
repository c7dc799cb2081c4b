import type { Disk, DiskFile } from "@naru/runtime";

const INITIAL_CAPACITY = 64;

/**
 * An index file with fixed-size entries. The active segment's entries are kept in memory and
 * written when the segment is sealed, because recovery rebuilds them from the log anyway. A sealed
 * index uses no memory and is read one entry at a time. A binary search takes about twenty cached
 * reads of a microsecond each.
 */
export class IndexFile {
  path: string;
  readonly #disk: Disk;
  readonly #entryBytes: number;
  /** Undefined once sealed. */
  #memory: Buffer | undefined;
  #count = 0;
  #file: DiskFile | undefined;
  /** Whether `seal` has created the file without entries, so that only its name needs a sync. */
  #isNewAndEmpty = false;
  readonly #scratch: Buffer;

  constructor(disk: Disk, path: string, entryBytes: number) {
    this.#disk = disk;
    this.path = path;
    this.#entryBytes = entryBytes;
    this.#scratch = Buffer.alloc(entryBytes);
  }

  get count(): number {
    return this.#count;
  }

  /** The total size of the entries. */
  get bytes(): number {
    return this.#count * this.#entryBytes;
  }

  get isSealed(): boolean {
    return this.#memory === undefined;
  }

  /** Starts an empty in-memory index, ignoring the file's content. */
  startEmpty(): void {
    this.#memory = Buffer.alloc(INITIAL_CAPACITY * this.#entryBytes);
    this.#count = 0;
  }

  /** Uses the first `count` entries of the existing file as a sealed index. */
  useFile(count: number): void {
    this.#memory = undefined;
    this.#count = count;
  }

  /** Reads a sealed index into memory, so that it can be appended to. */
  reopen(): void {
    if (this.#memory !== undefined) return;
    const bytes = this.#count * this.#entryBytes;
    const memory = Buffer.alloc(Math.max(INITIAL_CAPACITY * this.#entryBytes, bytes * 2));
    if (bytes > 0) this.#open().readAt(memory.subarray(0, bytes), 0);
    this.#memory = memory;
    // The file is not needed until `seal`, so save a descriptor for each active segment.
    this.close();
  }

  /** Returns the bytes of an entry. They are valid until the next call. */
  entry(index: number): Buffer {
    const at = index * this.#entryBytes;
    if (this.#memory !== undefined) return this.#memory.subarray(at, at + this.#entryBytes);
    this.#open().readAt(this.#scratch, at);
    return this.#scratch;
  }

  /** Appends an entry, and returns its bytes for the caller to fill in. */
  add(): Buffer {
    let memory = this.#memory!;
    const at = this.#count * this.#entryBytes;
    if (at === memory.length) {
      const larger = Buffer.alloc(memory.length * 2);
      larger.set(memory);
      memory = larger;
      this.#memory = memory;
    }
    this.#count += 1;
    return memory.subarray(at, at + this.#entryBytes);
  }

  /** Truncates the index to `count` entries in memory. `seal` updates the file. */
  truncateToEntries(count: number): void {
    if (count >= this.#count) return;
    this.reopen();
    this.#count = count;
  }

  /** Writes the entries to the file, and frees their memory. */
  seal(): void {
    const memory = this.#memory;
    if (memory === undefined) return;
    this.#isNewAndEmpty = this.#count === 0 && this.#disk.stat(this.path) === undefined;
    const file = this.#open();
    if (file.bytes > 0) file.truncate(0);
    try {
      if (this.#count > 0) file.append([memory.subarray(0, this.bytes)]);
    } catch (error) {
      // A partial time index would look valid, and could make the segment expire early.
      file.truncate(0);
      throw error;
    }
    this.#memory = undefined;
  }

  /** Empties the file. The entries stay in memory. */
  discard(): void {
    this.reopen();
    this.#open().truncate(0);
  }

  async sync(): Promise<void> {
    if (!this.#isNewAndEmpty) await this.#open().sync();
  }

  renamed(path: string): void {
    this.path = path;
    this.#file?.renamed(path);
  }

  close(): void {
    this.#file?.close();
    this.#file = undefined;
  }

  #open(): DiskFile {
    this.#file ??= this.#disk.open(this.path, { mode: "any" });
    return this.#file;
  }
}
