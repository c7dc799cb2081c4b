/** Headers by name. A name that occurs several times has an array of values. */
export interface IHeaders {
  [name: string]: string | Buffer | Array<string | Buffer> | undefined;
}

/** A record to send. Strings are encoded as UTF-8. */
export interface Message {
  /** null is a tombstone. */
  value: string | Buffer | null;
  key?: string | Buffer | null;
  headers?: IHeaders;
  /** Milliseconds since the epoch. Default: the current time. */
  timestamp?: string;
  partition?: number;
}

/**
 * A consumed record. Its buffers are views into the fetch response, so copy any that you retain.
 */
export type KafkaMessage = RecordBatchEntry | MessageSetEntry;

/** A consumed record. */
export interface RecordBatchEntry {
  offset: string;
  /** Milliseconds since the epoch. */
  timestamp: string;
  key: Buffer | null;
  value: Buffer | null;
  headers: IHeaders;
  attributes: number;
  size?: never;
}

/** A record in the format before Kafka 0.11. This package never delivers one. */
export interface MessageSetEntry extends Omit<RecordBatchEntry, "headers" | "size"> {
  size: number;
  headers?: never;
}

/** All codecs are built in. */
export enum CompressionTypes {
  None = 0,
  GZIP = 1,
  Snappy = 2,
  LZ4 = 3,
  ZSTD = 4,
}

/**
 * Factories of `{ compress({ buffer }), decompress(buffer) }`. Replace one to use a custom codec.
 */
export const CompressionCodecs: Record<Exclude<CompressionTypes, CompressionTypes.None>, () => any>;
