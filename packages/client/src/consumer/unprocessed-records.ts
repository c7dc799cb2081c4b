import type { AssignedPartition } from "./assigned-partition.ts";

/**
 * What was handed out and is not done yet: a record, a batch or a poll. It is done when the next is
 * asked for. Partitions that are being given back wait for that.
 */
export class InHand {
  /** A record, a batch and a poll are each of one partition. */
  #partition: AssignedPartition | undefined;
  #waiting: (() => void)[] = [];

  get isEmpty(): boolean {
    return this.#partition === undefined;
  }

  add(partition: AssignedPartition): void {
    this.#partition = partition;
  }

  /** The user asked for more: all that was handed out is done. */
  finish(): void {
    if (this.#partition === undefined) return;
    this.#partition.done = this.#partition.position;
    this.#clear();
  }

  /** The user left the loop: what was in hand comes again, but for what was committed by hand. */
  giveBack(): void {
    this.#partition?.rewind();
    this.#clear();
  }

  /** Resolves when nothing of these partitions is in hand any more. */
  async released(partitions: readonly AssignedPartition[]): Promise<void> {
    while (partitions.some((partition) => partition === this.#partition)) {
      await new Promise<void>((resolve) => {
        this.#waiting.push(resolve);
      });
    }
  }

  #clear(): void {
    this.#partition = undefined;
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}
