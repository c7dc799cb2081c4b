import { assert } from "../assert.ts";
import { DiskError, isDiskError } from "../disk.ts";
import type { DiskFile } from "../disk.ts";
import { CrashError, type DiskCallKind } from "./disk-faults.ts";
import type { SimulatedDiskCore } from "./simulated-disk-core.ts";
import type { SimulatedInode } from "./simulated-inode.ts";

/** An open file on a simulated disk. It remains usable after it is unlinked. */
export class SimulatedDiskFile implements DiskFile {
  readonly #core: SimulatedDiskCore;
  readonly #inode: SimulatedInode;
  readonly #release: (() => void) | undefined;
  #path: string;
  #isClosed = false;

  constructor(core: SimulatedDiskCore, path: string, inode: SimulatedInode) {
    this.#core = core;
    this.#path = path;
    this.#inode = inode;
    this.#release = core.openFiles?.hold(inode);
    core.openFileCount += 1;
  }

  get path(): string {
    return this.#path;
  }

  get bytes(): number {
    return this.#inode.content.length;
  }

  append(chunks: readonly Uint8Array[]): void {
    const faultError = this.#beginCall("append");
    let total = 0;
    for (const chunk of chunks) total += chunk.byteLength;
    // A failed append may be a partial write, which the caller must truncate.
    const bytesToWrite = faultError === undefined ? total : this.#core.random.integer(total + 1);
    let left = this.#core.bytesThatFit(this.#inode, bytesToWrite);
    const isFull = left < bytesToWrite;
    for (const chunk of chunks) {
      if (left <= 0) break;
      const part = chunk.byteLength <= left ? chunk : chunk.subarray(0, left);
      this.#inode.write(this.bytes, part, this.#core.nowMs());
      this.#core.addUsedBytes(this.#inode, part.byteLength);
      left -= part.byteLength;
    }
    this.#inode.modifiedMs = this.#core.nowMs();
    if (faultError !== undefined) throw faultError;
    if (isFull) throw this.#error("ENOSPC", "append failed: no space left on the device");
  }

  appendInBackground(chunks: readonly Uint8Array[], callback: (isWritten: boolean) => void): void {
    const position = this.bytes;
    const write = (faultError: DiskError | undefined): boolean => {
      // Read the chunks only now, to expose a caller that reuses them too early.
      const bytes = Buffer.concat(chunks);
      const growth = Math.max(0, position + bytes.length - this.bytes);
      if (faultError !== undefined || this.#core.bytesThatFit(this.#inode, growth) < growth)
        return false;
      this.#inode.write(position, bytes, this.#core.nowMs());
      this.#core.addUsedBytes(this.#inode, growth);
      this.#inode.modifiedMs = this.#core.nowMs();
      return true;
    };
    // After a crash, `callback` is never called.
    this.#runAsync("append", (faultError) => callback(write(faultError))).catch(
      (error: unknown) => {
        if (isDiskError(error)) callback(false);
        else if (!(error instanceof CrashError)) throw error;
      },
    );
  }

  writeAt(bytes: Uint8Array, position: number): void {
    assert(
      position >= 0 && position + bytes.byteLength <= this.bytes,
      `${this.#path}: a write inside the file passes its end`,
    );
    this.#beginCallOrThrow("writeAt");
    this.#inode.write(position, bytes, this.#core.nowMs());
    this.#inode.modifiedMs = this.#core.nowMs();
  }

  readAt(target: Uint8Array, position: number): number {
    this.#beginCallOrThrow("readAt");
    return this.#inode.content.read(target, position);
  }

  readCold(target: Uint8Array, position: number): Promise<number> {
    return this.#runAsync("readCold", (faultError) => {
      if (faultError !== undefined) throw faultError;
      return this.#inode.content.read(target, position);
    });
  }

  readLarge(target: Uint8Array, position: number): Promise<number> {
    return this.readCold(target, position);
  }

  truncate(bytes: number): void {
    this.#beginCallOrThrow("truncate");
    this.#core.addUsedBytes(this.#inode, bytes - this.bytes);
    this.#inode.truncate(bytes, this.#core.nowMs());
    this.#inode.modifiedMs = this.#core.nowMs();
  }

  setModifiedTime(timeMs: number): void {
    this.#inode.modifiedMs = timeMs;
  }

  sync(): Promise<void> {
    const lastChange = this.#inode.changeCount;
    return this.#runAsync("sync", (faultError) => {
      if (faultError === undefined) {
        this.#inode.synced(lastChange);
        return;
      }
      this.#inode.syncFailed(lastChange);
      throw faultError;
    });
  }

  renamed(path: string): void {
    this.#path = path;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#core.openFileCount -= 1;
    this.#release?.();
    this.#isClosed = true;
  }

  #runAsync<Result>(
    kind: DiskCallKind,
    effect: (faultError: DiskError | undefined) => Result,
  ): Promise<Result> {
    if (this.#isClosed) return Promise.reject(this.#closedError());

    const release = this.#core.openFiles?.hold(this.#inode);
    return this.#core.runAsync(kind, this.#path, (faultError) => {
      release?.();
      return effect(faultError);
    });
  }

  #beginCallOrThrow(kind: DiskCallKind): void {
    const faultError = this.#beginCall(kind);
    if (faultError !== undefined) throw faultError;
  }

  #beginCall(kind: DiskCallKind): DiskError | undefined {
    if (this.#isClosed) throw this.#closedError();
    return this.#core.beginCall(kind, this.#path);
  }

  #closedError(): DiskError {
    return this.#error("CLOSED", "the file was used after it had been closed");
  }

  #error(code: "ENOSPC" | "CLOSED", reason: string): DiskError {
    return new DiskError(`${this.#path}: ${reason}.`, { code, path: this.#path });
  }
}
