import { GCProfiler, getHeapSpaceStatistics } from "node:v8";

const OLD_SPACES = new Set(["old_space", "large_object_space"]);

/**
 * Starts counting the bytes that are promoted to V8's old generation or allocated in it. Returns a
 * function that stops counting and returns the total.
 */
export function countOldBytes(): () => number {
  const profiler = new GCProfiler();
  const startBytes = currentBytes();
  profiler.start();

  return () => {
    const aroundCollections = profiler
      .stop()
      .statistics.flatMap(({ beforeGC, afterGC }) => [beforeGC, afterGC])
      .map(({ heapSpaceStatistics }) => oldBytesOf(heapSpaceStatistics));
    const sizes = [startBytes, ...aroundCollections, currentBytes()];

    // A full collection shrinks the old generation, and must not cancel the earlier growth.
    return sizes.slice(1).reduce((sum, size, index) => sum + Math.max(0, size - sizes[index]!), 0);
  };
}

function currentBytes(): number {
  return oldBytesOf(
    getHeapSpaceStatistics().map((space) => ({
      spaceName: space.space_name,
      spaceUsedSize: space.space_used_size,
    })),
  );
}

function oldBytesOf(spaces: readonly { spaceName: string; spaceUsedSize: number }[]): number {
  return spaces
    .filter(({ spaceName }) => OLD_SPACES.has(spaceName))
    .reduce((sum, { spaceUsedSize }) => sum + spaceUsedSize, 0);
}
