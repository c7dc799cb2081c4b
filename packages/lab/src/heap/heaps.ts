/** A heap configuration for Node.js or the JVM. */
export interface Heap {
  /** The environment variable that passes the options to the process. */
  readonly variable: "NODE_OPTIONS" | "KAFKA_HEAP_OPTS";
  readonly options: string;
}

/** Node.js configurations to compare. A larger semi-space means fewer GCs but more memory. */
export const nodeHeaps: readonly Heap[] = [
  "--max-semi-space-size=2",
  "--max-semi-space-size=8",
  "--max-semi-space-size=16",
  "--max-semi-space-size=64",
  "--max-semi-space-size=16 --max-old-space-size=256",
].map((options) => ({ variable: "NODE_OPTIONS", options }));

/** Kafka's start script adds `-XX:+UseG1GC` unless KAFKA_JVM_PERFORMANCE_OPTS is set. */
export const javaHeaps: readonly Heap[] = [
  "-Xms256M -Xmx256M -XX:+UseG1GC -XX:MaxGCPauseMillis=20",
  "-Xms1G -Xmx1G -XX:+UseG1GC -XX:MaxGCPauseMillis=20",
  "-Xms256M -Xmx256M -XX:+UseZGC",
  "-Xms1G -Xmx1G -XX:+UseZGC",
].map((options) => ({ variable: "KAFKA_HEAP_OPTS", options }));

/** Formats a heap configuration as shell variable assignments. */
export function heapLine({ variable, options }: Heap): string {
  const escaped = options.replaceAll(/["$`\\]/g, String.raw`\$&`);
  const line = `${variable}="${escaped}"`;
  return options.includes("UseZGC") ? `${line} KAFKA_JVM_PERFORMANCE_OPTS="-server"` : line;
}
