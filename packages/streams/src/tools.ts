/**
 * The parts that the command line needs beyond the public interface. They may change with any
 * version.
 */
export { repartitionBytes, topicsRead } from "./driver/repartition-bytes.ts";
export { internalTopicsAmong } from "./topics/internal-topics.ts";
