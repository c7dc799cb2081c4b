/**
 * A task that writes one of the application's own input topics commits these marks. The readers of
 * that topic, on any instance, derive their horizons from the marks and the committed offsets.
 */
import type { OffsetToCommit } from "@naru/client";
import { horizonMarksOf, type TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import type { Hold } from "../task/holds.ts";

/** The value of both marks of an operator that holds nothing. */
const NOTHING_HELD = Number.MAX_SAFE_INTEGER;

export interface WriterMarks {
  /** Returns the `reachedTime` of an input topic's queue, or -1. */
  reachedTimeOf(input: string): number;
  /** Returns the holds upstream of a written topic. */
  holdsOf(output: string): Hold[];
}

export function setReachedTime(marks: TaskOffsetMetadata, input: string, time: number): void {
  const mark = marks.horizonMark(`${input} reached`);
  mark.value = Math.max(mark.value, time);
}

export function setHolds(
  marks: TaskOffsetMetadata,
  output: string,
  holds: readonly (Hold | undefined)[],
): void {
  for (const [at, hold] of holds.entries()) {
    marks.horizonMark(`${output} from ${at}`).value = hold?.from ?? NOTHING_HELD;
    marks.horizonMark(`${output} release ${at}`).value = hold?.releaseTime ?? NOTHING_HELD;
  }
  marks.horizonMark(`${output} holds`).value = holds.length;
}

/** Decodes the marks of a task from the committed offsets of all its partitions. */
export function readWriterMarks(committed: readonly OffsetToCommit[]): WriterMarks {
  const valueOf = horizonMarksOf(committed);
  const { topic, partition } = committed[0]!;
  return {
    reachedTimeOf: (input) => valueOf(`${input} reached`),
    holdsOf: (output) =>
      Array.from({ length: valueOf(`${output} holds`) }, (_, at) => ({
        from: valueOf(`${output} from ${at}`),
        releaseTime: valueOf(`${output} release ${at}`),
        partition: { topic, partition },
      })).filter(({ from }) => from !== NOTHING_HELD),
  };
}
