import type { CompressionType } from "./compression-type.ts";
import type { Decompressed } from "./decompressed.ts";
import { compressLz4, decompressLz4 } from "./lz4-codec.ts";
import { compressSnappy, decompressSnappy } from "./snappy-codec.ts";
import { compressGzip, compressZstd, decompressGzip, decompressZstd } from "./zlib-codecs.ts";

/** The default limit on the decompressed size of one batch: 64 MiB. */
export const DECOMPRESSION_BUDGET_BYTES = 67_108_864;

/**
 * The compressed size above which to use `decompressJob`: 256 KiB. Decompressing more blocks the
 * event loop for much longer than a round trip to a worker thread.
 */
export const DECOMPRESS_OFF_LOOP_BYTES = 262_144;

/** Compresses the records of a batch. `level` applies only to gzip and zstd. */
export function compress(type: CompressionType, bytes: Uint8Array, level?: number): Uint8Array {
  switch (type) {
    case "none":
      return bytes;
    case "gzip":
      return compressGzip(bytes, level);
    case "snappy":
      return compressSnappy(bytes);
    case "lz4":
      return compressLz4(bytes);
    case "zstd":
      return compressZstd(bytes, level);
  }
}

/** Decompresses the records of a batch. Fails before allocating more than `budgetBytes`. */
export function decompress(
  type: CompressionType,
  bytes: Uint8Array,
  budgetBytes: number = DECOMPRESSION_BUDGET_BYTES,
): Decompressed {
  switch (type) {
    // Uncompressed records need no allocation, so the budget does not apply.
    case "none":
      return { ok: true, bytes };
    case "gzip":
      return decompressGzip(bytes, budgetBytes);
    case "snappy":
      return decompressSnappy(bytes, budgetBytes);
    case "lz4":
      return decompressLz4(bytes, budgetBytes);
    case "zstd":
      return decompressZstd(bytes, budgetBytes);
  }
}
