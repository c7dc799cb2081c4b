// The 44 runtime exports of KafkaJS. Their types are in ../types.
export { AssignerProtocol } from "./assigners/assigner-protocol.ts";
export { PartitionAssigners } from "./assigners/partition-assigners.ts";
export { CompressionCodecs } from "./compression-codecs.ts";
export * from "./enums.ts";
export * from "./errors/error-classes.ts";
export { Kafka } from "./kafka.ts";
export { Partitioners } from "./producer/partitioners.ts";
