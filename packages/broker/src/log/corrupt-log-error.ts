/**
 * Corruption in a partition's files that a crash cannot explain, because the affected records were
 * already durable. The partition is not opened, so that acknowledged records are never dropped
 * silently.
 */
export class CorruptLogError extends Error {
  override readonly name = "CorruptLogError";
  readonly code = "CORRUPT_LOG";
  readonly retriable = false;
  readonly path: string;
  /** Repair instructions for the operator. */
  readonly hint: string;
  /** An offset in the first corrupt segment. Undefined if truncation cannot repair the log. */
  readonly segmentOffset: number | undefined;

  constructor(message: string, options: { path: string; hint: string; segmentOffset?: number }) {
    super(message);
    this.path = options.path;
    this.hint = options.hint;
    this.segmentOffset = options.segmentOffset;
  }
}
