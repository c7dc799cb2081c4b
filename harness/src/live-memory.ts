import * as v8 from "node:v8";
import * as vm from "node:vm";

v8.setFlagsFromString("--expose-gc");
const collectGarbage = vm.runInNewContext("gc") as (options?: { type: "minor" }) => void;

/** Returns the bytes of the heap and of buffers that survive a full garbage collection. */
export function liveBytes(): number {
  // The second collection finishes freeing the buffers that the first one found.
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns the bytes of the heap that survive a minor garbage collection, but not a full one. */
export function oldGarbageBytes(): number {
  collectGarbage({ type: "minor" });
  const { heapUsed } = process.memoryUsage();
  collectGarbage();
  return heapUsed - process.memoryUsage().heapUsed;
}
