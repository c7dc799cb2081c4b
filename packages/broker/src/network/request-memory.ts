import { BufferPool } from "./buffer-pool.ts";

/** What one read brings at most, in the buffer that all connections of the process share. */
export const READ_BYTES = 65_536;
/** Five requests of 16 KiB need three reads of the usual size, and one of this. */
const LARGE_READ_BYTES = 262_144;
/** Unused buffers kept for the next frames. */
const RETAIN_BYTES_MAX = 16 * 1_048_576;

/** A connection that holds memory of unfinished or waiting frames. */
export interface MemoryOwner {
  /** Called when there is room again, so that the connection reads on. */
  memoryFreed(): void;
}

/**
 * The memory of frames that are unfinished or wait for their turn, over all connections
 * (`queued.max.request.bytes`). A frame that is whole when it arrives is handled where it lies and
 * needs none of it.
 *
 * Received bytes are always kept. Above the limit, the broker applies backpressure: it reads only
 * from one connection, which may finish its frame. Otherwise, large incomplete frames could block
 * each other forever. Memory use is therefore at most the limit, one frame, and one read for each
 * connection: 64 KiB, or 256 KiB for a busy authenticated connection.
 */
export class RequestMemory {
  limitBytes: number;
  readonly #pool = new BufferPool(RETAIN_BYTES_MAX);
  readonly #waiting = new Set<MemoryOwner>();
  #favoured: MemoryOwner | undefined;
  #largeReadBuffer: Uint8Array | undefined;

  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  get heldBytes(): number {
    return this.#pool.takenBytes;
  }

  /** Whether buffers may be larger than the bytes that they hold now. */
  get hasRoom(): boolean {
    return this.limitBytes < 0 || this.#pool.takenBytes <= this.limitBytes;
  }

  /** Shared by connections that send much. Bytes in it are valid until `received` returns. */
  get largeReadBuffer(): Uint8Array {
    return (this.#largeReadBuffer ??= new Uint8Array(LARGE_READ_BYTES));
  }

  take(bytes: number): Uint8Array {
    return this.#pool.take(bytes);
  }

  giveBack(buffer: Uint8Array): void {
    this.#pool.giveBack(buffer);
  }

  /**
   * Whether a connection may receive more of its unfinished frame. If not, `memoryFreed` is called
   * later.
   */
  mayReceive(owner: MemoryOwner): boolean {
    if (this.hasRoom) return true;
    this.#favoured ??= owner;
    if (this.#favoured === owner) return true;
    this.#waiting.add(owner);
    return false;
  }

  /** Notes that the connection holds no memory any more. */
  released(owner: MemoryOwner): void {
    this.#waiting.delete(owner);
    if (this.#favoured === owner) this.#favoured = undefined;
    this.wakeWaiting();
  }

  wakeWaiting(): void {
    if (this.#waiting.size === 0) return;
    for (const owner of this.#waiting) {
      if (!this.hasRoom && this.#favoured !== undefined) return;
      this.#waiting.delete(owner);
      if (!this.hasRoom) this.#favoured = owner;
      owner.memoryFreed();
    }
  }
}
