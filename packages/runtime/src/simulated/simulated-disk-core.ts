import { assert } from "../assert.ts";
import type { Clock } from "../clock.ts";
import { DiskError } from "../disk.ts";
import type { DiskErrorCode } from "../disk.ts";
import type { Random } from "../random.ts";
import { nextEventLoopIteration } from "../node/microtasks.ts";
import { DiskFaults } from "./disk-faults.ts";
import type { DiskCallKind } from "./disk-faults.ts";
import { OpenFiles, type OpenFileRules } from "./open-files.ts";
import type { SimulatedInode } from "./simulated-inode.ts";
import { SimulatedRandom } from "./simulated-random.ts";
import type { Trace } from "./trace.ts";

const reasons: Partial<Record<DiskErrorCode, string>> = {
  ENOSPC: "no space left on the device",
  EIO: "input/output error",
};

/**
 * The state that a simulated disk shares with its open files: faults, clock, random numbers and
 * free space.
 */
export class SimulatedDiskCore {
  readonly faults = new DiskFaults();
  readonly random: Random;
  readonly openFiles: OpenFiles | undefined;
  readonly #clock: Clock | undefined;
  readonly #trace: Trace | undefined;
  readonly #latencyMsMax: number;
  readonly #latencyRandom: Random;
  readonly #isVolatile: boolean;
  readonly #capacityBytes: number;
  #usedBytes = 0;
  #addedLatencyMs = 0;
  /** Set while the disk hangs: the operations that complete when it heals. */
  #hung: (() => void)[] | undefined;
  openFileCount = 0;

  constructor(options: {
    random?: Random;
    clock?: Clock;
    trace?: Trace;
    capacityBytes?: number;
    latencyMsMax?: number;
    isVolatile?: boolean;
    openFileRules?: OpenFileRules | undefined;
  }) {
    this.random = options.random ?? new SimulatedRandom("disk");
    this.#latencyRandom = this.random.fork("latency");
    this.#clock = options.clock;
    this.#trace = options.trace;
    this.#latencyMsMax = options.latencyMsMax ?? 0;
    this.#isVolatile = options.isVolatile ?? false;
    this.#capacityBytes = options.capacityBytes ?? Infinity;

    const { openFileRules, clock } = options;
    if (openFileRules === undefined) return;
    assert(clock !== undefined, "a disk with openFileRules has a clock");
    this.openFiles = new OpenFiles(openFileRules, clock, this.random.fork("scanner"));
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Adds latency to syncs, unlinks and cold reads. Returns a function that removes it. */
  slowBy(ms: number): () => void {
    this.#addedLatencyMs += ms;
    return () => {
      this.#addedLatencyMs -= ms;
    };
  }

  /** Blocks all asynchronous operations. Returns a function that lets them complete. */
  hang(): () => void {
    assert(this.#hung === undefined, "a disk has one hang at a time");
    const hung: (() => void)[] = (this.#hung = []);
    return () => {
      if (this.#hung === hung) this.#hung = undefined;
      for (const finish of hung.splice(0)) finish();
    };
  }

  /** Returns how many of `bytes` fit in the remaining capacity. */
  bytesThatFit(inode: SimulatedInode, bytes: number): number {
    return inode.isLinked ? Math.min(bytes, this.#capacityBytes - this.#usedBytes) : bytes;
  }

  addUsedBytes(inode: SimulatedInode, bytes: number): void {
    if (inode.isLinked) this.#usedBytes += bytes;
  }

  /** Frees the space of a file that has been unlinked. */
  onUnlinked(inode: SimulatedInode): void {
    this.addUsedBytes(inode, -inode.content.length);
    inode.isLinked = false;
  }

  nowMs(): number {
    return this.#clock?.nowMs() ?? 0;
  }

  traceEvent(event: string, path: string): void {
    this.#trace?.note(`disk ${event} ${path}`);
  }

  /** Counts a call, and returns the error to inject, if any. */
  beginCall(kind: DiskCallKind, path: string): DiskError | undefined {
    const code = this.faults.recordCall(kind, path);
    this.traceEvent(code === undefined ? kind : `${kind} ${code}`, path);
    return code === undefined ? undefined : injectedError(code, kind, path);
  }

  /**
   * Runs an asynchronous operation. `begin` runs immediately, and `effect` after the latency. If
   * the machine crashes in between, `effect` is skipped and the promise rejects.
   */
  runAsync<Result>(
    kind: DiskCallKind,
    path: string,
    effect: (faultError: DiskError | undefined) => Result,
    begin: () => void = () => {},
  ): Promise<Result> {
    return new Promise((resolve, reject) => {
      const faultError = this.beginCall(kind, path);
      if (faultError === undefined) begin();

      const finish = (): void => {
        if (this.#hung !== undefined) return void this.#hung.push(finish);

        try {
          this.faults.throwIfCrashed(path);
          this.traceEvent(`${kind} done`, path);
          resolve(effect(faultError));
        } catch (error) {
          reject(error);
        }
      };

      // A volatile disk completes in the next event-loop iteration, so that back-to-back calls
      // cannot starve other work. A real timer would add a millisecond.
      if (this.#isVolatile) void nextEventLoopIteration().then(finish);
      else {
        const delayMs = this.#latencyMs();
        if (this.#clock === undefined || delayMs === 0) finish();
        else this.#clock.schedule(delayMs, finish);
      }
    });
  }

  #latencyMs(): number {
    const latencyMs =
      this.#latencyMsMax === 0 ? 0 : this.#latencyRandom.next() * this.#latencyMsMax;
    return latencyMs + this.#addedLatencyMs;
  }
}

function injectedError(code: DiskErrorCode, kind: DiskCallKind, path: string): DiskError {
  const reason = reasons[code] ?? code;
  return new DiskError(`${path}: ${kind} failed: ${reason}.`, { code, path });
}
