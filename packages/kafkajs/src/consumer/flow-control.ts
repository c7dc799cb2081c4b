import type { TopicPartition } from "../../types/index.js";
import { nameOf } from "./offset-lists.ts";

export interface PartitionSelection {
  readonly topic: string;
  /** Default: all partitions of the topic. */
  readonly partitions?: readonly number[];
}

/** The pauses and seeks of one run. They may name partitions that are assigned only later. */
export class FlowControl {
  /** Pending seek offsets by partition name. */
  readonly seeks = new Map<string, number>();
  /** Called after each change, with the names of the affected partitions if they are known. */
  onChange: (names: readonly string[] | undefined) => void = () => {};
  /** The state of each topic, and the partitions that differ from it. */
  readonly #topics = new Map<string, { isPaused: boolean; exceptions: Set<number> }>();

  seek(name: string, offset: number): void {
    this.seeks.set(name, offset);
    this.onChange([name]);
  }

  setPaused(selections: readonly PartitionSelection[], { isPaused }: { isPaused: boolean }): void {
    for (const { topic, partitions } of selections) {
      const topicState = {
        isPaused: isPaused && partitions === undefined,
        exceptions: new Set<number>(),
      };
      const state = (partitions && this.#topics.get(topic)) ?? topicState;
      this.#topics.set(topic, state);
      for (const partition of partitions?.map(Number) ?? []) {
        if (state.isPaused === isPaused) state.exceptions.delete(partition);
        else state.exceptions.add(partition);
      }
      this.onChange(partitions?.map(Number).map((partition) => nameOf({ topic, partition })));
    }
  }

  isPaused({ topic, partition }: TopicPartition): boolean {
    const state = this.#topics.get(topic);
    return state !== undefined && state.isPaused !== state.exceptions.has(partition);
  }
}
