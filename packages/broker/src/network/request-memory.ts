import { BufferPool } from "./buffer-pool.ts";

/** Size of the default read buffer, which all connections in the process share. */
export const READ_BYTES = 65_536;
/** Size of the large read buffer. Five 16 KiB requests fit in one read instead of three. */
const LARGE_READ_BYTES = 262_144;
/** Maximum bytes of unused buffers retained in the pool. */
const RETAIN_BYTES_MAX = 16 * 1_048_576;

/** A connection that holds memory for partial or waiting frames. */
export interface MemoryOwner {
  /** Called when the connection may resume reading. */
  onMemoryFreed(): void;
}

/**
 * Accounts for the memory of partial and waiting frames across all connections
 * (`queued.max.request.bytes`). A frame that arrives complete is handled in place and uses none.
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
  #exemptOwner: MemoryOwner | undefined;
  #largeReadBuffer: Uint8Array | undefined;

  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  get heldBytes(): number {
    return this.#pool.usedBytes;
  }

  /** Whether usage is within the limit, so that buffers may be allocated ahead of need. */
  get hasCapacity(): boolean {
    return this.limitBytes < 0 || this.#pool.usedBytes <= this.limitBytes;
  }

  /** Shared by high-throughput connections. Its contents are valid until `onData` returns. */
  get largeReadBuffer(): Uint8Array {
    return (this.#largeReadBuffer ??= new Uint8Array(LARGE_READ_BYTES));
  }

  take(bytes: number): Uint8Array {
    return this.#pool.take(bytes);
  }

  release(buffer: Uint8Array): void {
    this.#pool.release(buffer);
  }

  /**
   * Returns whether a connection may read more of its partial frame. If not, `onMemoryFreed` is
   * called once it may.
   */
  mayReceive(owner: MemoryOwner): boolean {
    if (this.hasCapacity) return true;
    this.#exemptOwner ??= owner;
    if (this.#exemptOwner === owner) return true;
    this.#waiting.add(owner);
    return false;
  }

  /** Records that a connection no longer holds memory, and wakes the waiting connections. */
  removeOwner(owner: MemoryOwner): void {
    this.#waiting.delete(owner);
    if (this.#exemptOwner === owner) this.#exemptOwner = undefined;
    this.wakeWaiting();
  }

  wakeWaiting(): void {
    if (this.#waiting.size === 0) return;
    for (const owner of this.#waiting) {
      if (!this.hasCapacity && this.#exemptOwner !== undefined) return;
      this.#waiting.delete(owner);
      if (!this.hasCapacity) this.#exemptOwner = owner;
      owner.onMemoryFreed();
    }
  }
}
