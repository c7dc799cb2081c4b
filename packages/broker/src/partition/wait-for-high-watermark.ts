import type { Partition } from "./partition.ts";

/** Resolves when the high watermark reaches `offset`, or when this broker stops leading. */
export function waitForHighWatermark(partition: Partition, offset: number): Promise<void> {
  const isReached = (): boolean => partition.highWatermark >= offset || !partition.isLeader;
  if (isReached()) return Promise.resolve();

  return new Promise((resolve) => {
    const waiter = {
      onPartitionChange: () => {
        if (!isReached()) return;
        partition.removeWaiter(waiter);
        resolve();
      },
    };
    partition.addWaiter(waiter);
  });
}
