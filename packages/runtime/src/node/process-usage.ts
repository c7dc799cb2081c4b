import * as fs from "node:fs";
import { performance } from "node:perf_hooks";

/** Resource usage of this process. A value that the platform does not report is undefined. */
export interface ProcessUsage {
  readonly startTimeMs: number;
  readonly cpuSeconds: number;
  readonly residentBytes: number;
  readonly heapUsedBytes: number;
  readonly diskReadBytes: number | undefined;
  readonly diskWriteBytes: number | undefined;
}

/** Returns the current resource usage of this process. */
export function processUsage(): ProcessUsage {
  const { user, system } = process.cpuUsage();
  const { rss, heapUsed } = process.memoryUsage();
  const io = tryRead(() => fs.readFileSync("/proc/self/io", "utf8")) ?? "";
  const [, read, written] = /^read_bytes: (\d+)\nwrite_bytes: (\d+)/m.exec(io)?.map(Number) ?? [];
  return {
    startTimeMs: performance.timeOrigin,
    cpuSeconds: (user + system) / 1e6,
    residentBytes: rss,
    heapUsedBytes: heapUsed,
    diskReadBytes: read,
    diskWriteBytes: written,
  };
}

/**
 * Returns the heap size for long-lived objects. V8's own limit includes the young generation, which
 * `--max-old-space-size` does not shrink: 512 gives a limit of 704 MiB.
 */
export function heapLimitBytes(): number {
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
  const sizeMiB = Number(/.*--max.old.space.size=(\d+)/.exec(flags)?.[1]) || Infinity;
  const statistics = process.getBuiltinModule("node:v8").getHeapStatistics();
  return Math.min(sizeMiB * 2 ** 20, statistics.heap_size_limit);
}

/** Counts open file descriptors on the thread pool. Resolves to undefined outside Linux. */
export async function openDescriptorCount(): Promise<number | undefined> {
  try {
    // Linux 6.2 and later report the count as the size, which avoids listing thousands of files.
    const { size } = await fs.promises.stat("/proc/self/fd");
    return size > 0 ? size : (await fs.promises.readdir("/proc/self/fd")).length - 1;
  } catch {
    return undefined;
  }
}

/** Returns the total time that the event loop has spent waiting for events. */
export function eventLoopIdleMs(): number {
  return performance.nodeTiming.idleTime;
}

function tryRead(read: () => string): string | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
