import { OpenSegments } from "./open-segments.ts";
import { Semaphore } from "./semaphore.ts";

/** Reopening a segment takes about ten microseconds. 32 segments fit a limit of 256 descriptors. */
const READ_SEGMENTS_MAX = 32;
/** A rolled segment has three files. Half of the spare descriptors are left for other uses. */
const SPARE_DESCRIPTORS_PER_ROLLED_SEGMENT = 6;
const ROLLED_SEGMENTS_MIN = 4;

/** Limits the file descriptors that all logs use in addition to those of their active segments. */
export class FileLimits {
  /** Synced segments that are open for reading. */
  readonly readSegments: OpenSegments;
  /**
   * Rolled segments that are waiting to be synced. They are closed only if descriptors are scarce,
   * because Linux keeps the writeback error of a closed file only while its inode is cached.
   */
  readonly rolledSegments: OpenSegments;
  /** Syncs of rolled segments. One can take seconds, so short syncs have their own permits. */
  readonly rollSyncs: Semaphore = new Semaphore(8);
  /** Syncs of directories and of leader epoch checkpoints. */
  readonly shortSyncs: Semaphore = new Semaphore(16);
  /** Background work that no request waits for. Limited to half of Node's thread pool. */
  readonly background: Semaphore = new Semaphore(2);

  constructor({
    spareDescriptors = (): number => Infinity,
    readSegmentsMax = READ_SEGMENTS_MAX,
  } = {}) {
    this.readSegments = new OpenSegments(() => readSegmentsMax);
    this.rolledSegments = new OpenSegments(() =>
      Math.max(ROLLED_SEGMENTS_MIN, spareDescriptors() / SPARE_DESCRIPTORS_PER_ROLLED_SEGMENT),
    );
  }
}
