// How listeners and streams write a copy of a record, such as a dead letter, that is too large for
// its topic. The source topic may have accepted the record only in compressed form, and the copy
// has additional headers. The key, the value and the user's headers are never shortened.
import { isError } from "@naru/runtime";

/** The producer measures a record before compression. The topic's limit decides, not this one. */
const RECORD_BYTES_MAX = 1024 * 1024 * 1024;

/** Every client reads gzip. zstd also finds repetitions that are far apart. */
export type CopyCompression = "gzip" | "zstd";

/** The forms to try, in order of preference, each with the diagnostic headers that it keeps. */
export const smallerCopyForms = [
  { compression: "gzip", keeps: "all" },
  { compression: "gzip", keeps: "message" },
  { compression: "zstd", keeps: "message" },
  { compression: "gzip", keeps: "none" },
] as const;

/** Returns the options of a producer that leaves the size check to the broker. */
export function compressedCopyOptions(compressionType: CopyCompression): {
  readonly maxRequestSize: number;
  readonly bufferMemory: number;
  readonly compressionType: CopyCompression;
} {
  return { maxRequestSize: RECORD_BYTES_MAX, bufferMemory: RECORD_BYTES_MAX, compressionType };
}

/** Returns whether a send failed because of the record's size. */
export function isTooLarge(error: unknown): boolean {
  const code = isError(error) && "code" in error ? error.code : undefined;
  return code === "MESSAGE_TOO_LARGE" || code === "RECORD_LIST_TOO_LARGE";
}
