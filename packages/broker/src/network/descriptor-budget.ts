/** Maximum number of descriptors reserved for files. */
const RESERVED_FOR_FILES_MAX = 1_024;
const WARNING_RATIO = 0.75;

/**
 * Divides the file descriptor limit (`ulimit -n`) between connections and files.
 *
 * A refused client reconnects, but a broker that cannot open its next segment has to stop. Two
 * thirds of the limit, up to 1,024, are therefore reserved for files. With a limit of 256, that
 * covers the 50 partitions of each internal topic. If files use more than their share, connections
 * still cannot take the last free descriptors.
 */
export class DescriptorBudget {
  readonly #max: number;
  readonly #reservedForFiles: number;
  /** The descriptors that connections and active segments can use together. */
  readonly #usable: number;

  constructor(descriptorsMax: number) {
    this.#max = descriptorsMax;
    this.#reservedForFiles = Math.min(Math.floor((descriptorsMax * 2) / 3), RESERVED_FOR_FILES_MAX);
    this.#usable = descriptorsMax - this.#reservedForFiles / 4;
  }

  /** Returns the descriptors that remain if each replica also opens its transaction index. */
  spareCount(counts: { replicaCount: number; connectionCount: number }): number {
    return this.#usable - 2 * counts.replicaCount - counts.connectionCount;
  }

  /** Returns a warning if this many replicas leave few descriptors for connections. */
  warning(replicaCount: number): string | undefined {
    if (replicaCount < this.#usable * WARNING_RATIO) return undefined;
    return (
      `This broker hosts ${replicaCount} replicas, and the process can open only ${this.#max} ` +
      "files. Near that limit the broker refuses connections, and at the limit it stops. Raise " +
      `the open file limit (ulimit -n) to at least ${2 * replicaCount + RESERVED_FOR_FILES_MAX} plus ` +
      "the number of connections."
    );
  }

  /**
   * Returns the reason to refuse a new connection, if any. The operating system assigns the lowest
   * free descriptor, so a high number means that all lower ones are in use.
   */
  refusalReason(options: { descriptor: number; connectionCount: number }): string | undefined {
    const isFull = options.connectionCount >= this.#max - this.#reservedForFiles;
    const isNearLimit = options.descriptor >= this.#usable;
    if (!isFull && !isNearLimit) return undefined;
    return (
      `${options.connectionCount} connections are open, and the rest of the process's ` +
      `${this.#max} file descriptors are reserved for logs. Raise the open file limit ` +
      "(ulimit -n)"
    );
  }
}
