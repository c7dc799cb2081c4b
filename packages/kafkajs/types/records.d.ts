/** Headers by name. A name that occurs several times has an array. */
export interface IHeaders {
  [name: string]: string | Buffer | Array<string | Buffer> | undefined;
}

/** A record to send. Text goes out as UTF-8. */
export interface Message {
  /** null is a tombstone. */
  value: string | Buffer | null;
  key?: string | Buffer | null;
  headers?: IHeaders;
  /** Milliseconds since 1970. Default: now. */
  timestamp?: string;
  partition?: number;
}

/** A record that was read. Its buffers are views of the whole fetch: copy those that you keep. */
export type KafkaMessage = RecordBatchEntry | MessageSetEntry;

export interface RecordBatchEntry {
  offset: string;
  /** Milliseconds since 1970. */
  timestamp: string;
  key: Buffer | null;
  value: Buffer | null;
  headers: IHeaders;
  attributes: number;
  size?: never;
}

/** A record in the format before Kafka 0.11. It is never handed out here. */
export interface MessageSetEntry extends Omit<RecordBatchEntry, "headers" | "size"> {
  size: number;
  headers?: never;
}

/** All are built in. ZSTD needs Node 22.15, or a codec in `CompressionCodecs`. */
export enum CompressionTypes {
  None = 0,
  GZIP = 1,
  Snappy = 2,
  LZ4 = 3,
  ZSTD = 4,
}

/** Each returns `{ compress({ buffer }), decompress(buffer) }`. Replace one to use your own. */
export const CompressionCodecs: Record<Exclude<CompressionTypes, CompressionTypes.None>, () => any>;
