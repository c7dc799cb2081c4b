/**
 * A write of a log's staged bytes on the thread pool.
 *
 * An append to the page cache usually takes microseconds. But ext4 locks a file while write-back
 * allocates its blocks, and under heavy load an append can wait half a second for that lock.
 *
 * The log may need its bytes in the file at once, for example to roll. It then writes all of them
 * again at the same position, which supersedes this write:
 *
 *   running      the log takes over the result
 *   superseded   the file has the bytes, and this write changes nothing when it lands
 *   abandoned    the batches were taken back, and this write is cut off when it lands
 */
import { deferred } from "@naru/runtime";
import type { EpochEntry } from "./leader-epoch-cache.ts";
import type { LogCore } from "./log-core.ts";
import type { Segment } from "./segment.ts";

export class BackgroundWrite {
  state: "running" | "superseded" | "abandoned" = "running";
  readonly segment: Segment;
  readonly views: readonly Uint8Array[];
  readonly bytes: number;
  /** The log as it is after this write. */
  readonly endOffset: number;
  readonly epochs: readonly EpochEntry[];
  /** The number of appends that wait for this write. */
  readonly appendCount: number;
  readonly startedMs: number;
  readonly #core: LogCore;
  readonly #ended = deferred<void>();

  constructor(core: LogCore, appendCount: number) {
    this.#core = core;
    this.segment = core.activeSegment;
    this.views = core.tail.staged();
    this.bytes = core.tail.stagedBytes;
    this.endOffset = core.logEndOffset;
    this.epochs = core.parts.epochs.entries;
    this.appendCount = appendCount;
    this.startedMs = core.parts.runtime.clock.monotonicMs();
  }

  /** Resolves when the write can no longer change the file. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  start(done: (isWritten: boolean) => void): void {
    const { tail } = this.#core;
    const chunks = tail.retainStaged();
    this.segment.file.appendInBackground!(this.views, (isWritten) => {
      try {
        if (this.state === "abandoned") this.segment.file.truncate(this.segment.sizeBytes);
        done(isWritten);
      } catch (error) {
        this.#core.failed(error);
      }
      tail.release(chunks);
      this.#ended.resolve();
    });
  }
}
