/** Internal exports for the command line. They may change in any version. */
export { repartitionBytes, topicsRead } from "./driver/repartition-bytes.ts";
export { internalTopicsAmong } from "./topics/internal-topics.ts";
