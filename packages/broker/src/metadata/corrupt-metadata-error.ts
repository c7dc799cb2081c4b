/** Thrown if a metadata record contradicts earlier records. The broker does not start. */
export class CorruptMetadataError extends Error {
  override readonly name = "CorruptMetadataError";
  readonly code = "CORRUPT_METADATA";
  readonly retriable = false;

  constructor(detail: string, options?: { cause?: unknown }) {
    super(`__cluster_metadata-0: ${detail}`, options);
  }
}
