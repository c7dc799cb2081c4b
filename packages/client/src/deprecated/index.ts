// The deprecated API of the first release, implemented as adapters over the current client.
export { Admin, scramMechanisms } from "./admin.ts";
export type * from "./admin-types.ts";
export { Cluster, type ClusterOptions } from "./cluster.ts";
export { GroupMembership } from "./group-membership.ts";
export { PartitionReader } from "./partition-reader.ts";
export type { FetchedRecord, PartitionReaderOptions, StartingPoint } from "./partition-reader.ts";
export { Producer, type ProducerHeader } from "./producer.ts";
