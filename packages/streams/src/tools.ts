/** Internal exports for the command line. They may change in any version. */
export { repartitionBytes, topicsRead } from "./driver/repartition-bytes.ts";
export { hasPartitionTime } from "./state/task-offset-metadata.ts";
export { internalTopicNames } from "./topics/internal-topics.ts";
export { possibleOwners } from "./topics/topic-owners.ts";
export { isGenerated } from "./topology/graph.ts";
