/**
 * A task that writes one of the application's own input topics commits these marks. The readers of
 * that topic, on any instance, derive their horizons from the marks and the committed offsets.
 */
import type { OffsetToCommit } from "@naru/client";
import { horizonMarksOf, type TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import type { Hold } from "../task/task-horizons.ts";

export interface WriterMarks {
  /** Returns the `reachedTime` of an input topic's queue, or -1. */
  reachedTimeOf(input: string): number;
  /** Returns the oldest hold upstream of a written topic. Its `until` is -1 if there is none. */
  holdOf(output: string): Hold;
}

export function setReachedTime(marks: TaskOffsetMetadata, input: string, time: number): void {
  const mark = marks.horizonMark(`${input} reached`);
  mark.value = Math.max(mark.value, time);
}

export function setHold(marks: TaskOffsetMetadata, output: string, hold: Hold | undefined): void {
  marks.horizonMark(`${output} held from`).value = hold?.from ?? -1;
  marks.horizonMark(`${output} held until`).value = hold?.until ?? -1;
}

/** Decodes the marks of a task from the committed offsets of all its partitions. */
export function readWriterMarks(committed: readonly OffsetToCommit[]): WriterMarks {
  const valueOf = horizonMarksOf(committed);
  return {
    reachedTimeOf: (input) => valueOf(`${input} reached`),
    holdOf: (output) => ({
      from: valueOf(`${output} held from`),
      until: valueOf(`${output} held until`),
    }),
  };
}
