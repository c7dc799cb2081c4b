export { rocksDbStorage } from "./node/rocksdb/rocksdb-engine.ts";
export type { RocksDbOptions } from "./node/rocksdb/rocksdb-engine.ts";
