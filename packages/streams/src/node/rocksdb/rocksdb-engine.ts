import type { StorageEngine } from "../../state/storage.ts";
import { loadLibrary } from "./library.ts";
import { RocksDbStorage } from "./rocksdb-storage.ts";
import { WriteBuffers } from "./write-buffers.ts";

/** Options of `rocksDbStorage`. */
export interface RocksDbOptions {
  /**
   * Memory for all RocksDB stores of the process: half for the block cache, and half for write
   * buffers. It replaces the value of an earlier call. Default: 96 MiB.
   */
  readonly memoryMaxBytes?: number;
}

const MEMORY_BYTES_DEFAULT = 96 * 1024 * 1024;
const MEMORY_BYTES_MIN = 8 * 1024 * 1024;

const writeBuffers = new WriteBuffers(MEMORY_BYTES_DEFAULT / 2);

/**
 * Returns the value of the `storage` option that keeps persistent stores in RocksDB. Throws
 * NO_ROCKSDB without the package `@harperfast/rocksdb-js`.
 *
 * @example
 * ```ts
 * import { Kafka } from "naru/client";
 * import { KafkaStreams, type StreamsBuilder } from "naru/streams";
 * import { rocksDbStorage } from "naru/streams/rocksdb";
 *
 * declare const builder: StreamsBuilder;
 * const kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 * const storage = rocksDbStorage();
 * await new KafkaStreams(kafka, builder, { applicationId: "clicks", storage }).start();
 * ```
 */
export function rocksDbStorage(options: RocksDbOptions = {}): StorageEngine {
  checkOptions(options);
  const library = loadLibrary();

  if (options.memoryMaxBytes !== undefined)
    writeBuffers.limitBytes = Math.floor(options.memoryMaxBytes / 2);
  // A store has one writer. Parallel validation would allocate 2.5 MiB of locks for each store.
  library.RocksDatabase.config({
    blockCacheSize: writeBuffers.limitBytes,
    occValidation: "serial",
  });

  return {
    name: "rocksdb",
    open: (path, settings) => new RocksDbStorage(path, { ...settings, library, writeBuffers }),
  };
}

function checkOptions({ memoryMaxBytes = MEMORY_BYTES_MIN, ...others }: RocksDbOptions): void {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`rocksDbStorage has no option ${unknown}, only memoryMaxBytes.`);

  if (Number.isSafeInteger(memoryMaxBytes) && memoryMaxBytes >= MEMORY_BYTES_MIN) return;
  throw new RangeError(
    `memoryMaxBytes is ${memoryMaxBytes}, expected an integer of at least ${MEMORY_BYTES_MIN}.`,
  );
}
