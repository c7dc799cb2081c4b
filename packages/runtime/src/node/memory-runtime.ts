import type { BuiltInRuntime } from "../built-in-runtime.ts";
import type { Runtime } from "../runtime.ts";
import { SimulatedDisk } from "../simulated/simulated-disk.ts";

/**
 * The same runtime with a disk in memory, so that nothing is left at the end of the process. A
 * simulated runtime keeps its own disk, which is in memory already.
 */
export function withMemoryDisk(runtime: Runtime): BuiltInRuntime {
  if (runtime.disk.outlivesProcess !== true) return runtime;
  const { clock, crypto, network, random, workers } = runtime;
  const disk = new SimulatedDisk({ clock, isVolatile: true });
  return { clock, crypto, network, random, workers, disk };
}
