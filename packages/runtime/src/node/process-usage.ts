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
  const io = ifReadable(() => fs.readFileSync("/proc/self/io", "utf8")) ?? "";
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

/** Returns the size to which V8's heap can grow, which `--max-old-space-size` sets. */
export function heapLimitBytes(): number {
  return process.getBuiltinModule("node:v8").getHeapStatistics().heap_size_limit;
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

function ifReadable(read: () => string): string | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
