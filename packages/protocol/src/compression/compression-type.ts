/** The id of each compression codec in a batch's attributes, by Kafka's codec name. */
export const compressionCodecs = {
  none: 0,
  gzip: 1,
  snappy: 2,
  lz4: 3,
  zstd: 4,
} as const satisfies Record<string, number>;

/** A codec name, as used in `compression.type`. */
export type CompressionType = keyof typeof compressionCodecs;

const namesByCodec = Object.keys(compressionCodecs) as CompressionType[];

/** Returns the name for a codec id, or undefined for the unassigned ids 5 to 7. */
export function compressionTypeOf(codec: number): CompressionType | undefined {
  return namesByCodec[codec];
}
