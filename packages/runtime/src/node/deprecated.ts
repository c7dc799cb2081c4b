import type { Runtime } from "../runtime.ts";
import { withMemoryDisk } from "./memory-runtime.ts";
import { nodeRuntime, type NodeRuntimeOptions } from "./node-runtime.ts";

/**
 * Creates a Node.js runtime whose disk is in memory.
 *
 * @deprecated Use `withMemoryDisk(nodeRuntime(options))`.
 */
export function memoryRuntime(options: NodeRuntimeOptions = {}): Runtime {
  return withMemoryDisk(nodeRuntime(options));
}
