import { getHeapStatistics } from "node:v8";

/**
 * Returns the heap size for long-lived objects. V8's own limit includes the young generation, which
 * `--max-old-space-size` does not shrink: 512 gives a limit of 704 MiB.
 */
export function oldSpaceBytes(): number {
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
  const sizeMiB = Number(/.*--max.old.space.size=(\d+)/.exec(flags)?.[1]) || Infinity;
  return Math.min(sizeMiB * 2 ** 20, getHeapStatistics().heap_size_limit);
}
