import { OpenSegments } from "./open-segments.ts";
import { Semaphore } from "./semaphore.ts";

/** Reopening a segment takes some ten microseconds. This many fit under a limit of 256 files. */
const READ_SEGMENTS_MAX = 32;
/** A segment has up to four files, so rolled segments use at most 1/32 of all descriptors. */
const DESCRIPTORS_PER_ROLLED_SEGMENT = 128;
/** Assumed if the platform does not report its limit. */
const USUAL_DESCRIPTORS_MAX = 1_024;

/** Bounds the file descriptors that all logs together hold besides their active segments. */
export class FileLimits {
  /** Synced segments that are open for reading. */
  readonly readSegments: OpenSegments;
  /**
   * Rolled segments that wait for their sync. As many as possible stay open, because Linux keeps
   * the write-back error of a closed file only while its inode is cached.
   */
  readonly rolledSegments: OpenSegments;
  /** Syncs of rolled segments. One can take seconds, so short syncs have their own permits. */
  readonly rollSyncs: Semaphore = new Semaphore(8);
  /** Syncs of directories and of leader epoch checkpoints. */
  readonly shortSyncs: Semaphore = new Semaphore(16);
  /** Work that no request waits for. It leaves half of Node's thread pool to other work. */
  readonly background: Semaphore = new Semaphore(2);

  constructor({ descriptorsMax = Infinity, readSegmentsMax = READ_SEGMENTS_MAX } = {}) {
    const known = Number.isFinite(descriptorsMax) ? descriptorsMax : USUAL_DESCRIPTORS_MAX;
    this.readSegments = new OpenSegments(readSegmentsMax);
    this.rolledSegments = new OpenSegments(Math.ceil(known / DESCRIPTORS_PER_ROLLED_SEGMENT));
  }
}
