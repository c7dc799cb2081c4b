import type { DiskErrorCode } from "../disk.ts";

/** One operation on a disk or file, including reads. */
export interface DiskCall {
  /** The sequence number of the call, starting at 1. */
  readonly number: number;
  readonly kind: DiskCallKind;
  readonly path: string;
}

/** The disk operations in which a fault can be injected. Later releases may add members. */
export type DiskCallKind =
  | "open"
  | "stat"
  | "list"
  | "makeFolder"
  | "rename"
  | "unlink"
  | "removeFolder"
  | "syncFolder"
  | "space"
  | "readWhole"
  | "lock"
  | "append"
  | "writeAt"
  | "readAt"
  | "readCold"
  | "truncate"
  | "sync";

/** Selects one call by its number, or all calls that satisfy a predicate. */
export type DiskCallMatch = number | ((call: DiskCall) => boolean);

/** Thrown by every operation on a crashed disk. `crash()` returns a new, usable disk. */
export class CrashError extends Error {
  override readonly name = "CrashError";
  readonly code = "CRASHED";
}

interface Fault {
  readonly match: DiskCallMatch;
  readonly outcome: DiskErrorCode | "crash";
}

/** Counts a disk's calls, and injects faults into the matching ones. */
export class DiskFaults {
  #callCount = 0;
  #isCrashed = false;
  readonly #faults = new Set<Fault>();

  get callCount(): number {
    return this.#callCount;
  }

  get isCrashed(): boolean {
    return this.#isCrashed;
  }

  /** Adds a fault. Returns a function that removes it. */
  add(match: DiskCallMatch, outcome: DiskErrorCode | "crash"): () => void {
    const fault: Fault = { match, outcome };
    this.#faults.add(fault);
    return () => void this.#faults.delete(fault);
  }

  crash(): void {
    this.#isCrashed = true;
  }

  /** Counts a call, and returns the error code to inject, if any. Throws after a crash. */
  recordCall(kind: DiskCallKind, path: string): DiskErrorCode | undefined {
    this.throwIfCrashed(path);
    this.#callCount += 1;
    const call: DiskCall = { number: this.#callCount, kind, path };
    for (const { match, outcome } of this.#faults) {
      const isMatch = typeof match === "number" ? match === call.number : match(call);
      if (!isMatch) continue;
      if (outcome !== "crash") return outcome;
      this.#isCrashed = true;
      this.throwIfCrashed(path);
    }
    return undefined;
  }

  throwIfCrashed(path: string): void {
    if (this.#isCrashed) throw new CrashError(`${path}: the simulated machine is off.`);
  }
}
