export * from "@naru/streams/rocksdb";
