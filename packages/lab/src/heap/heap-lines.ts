import { alignColumns } from "../report/align-columns.ts";
import { median, sum } from "../statistics.ts";
import { durationText, figureText, MB } from "../units.ts";
import { heapLine, type Heap } from "./heaps.ts";

/** Heartbeats come every third of a session, so a pause of another third makes one late. */
const SESSION_SHARE = 1 / 3;

/** One run of a process with one heap. */
export interface HeapRun {
  readonly pausesMs: readonly number[];
  readonly elapsedMs: number;
  /** The most resident memory; undefined where the system does not tell it. */
  readonly memoryBytes: number | undefined;
  /** Of a broker under the lab's load. */
  readonly speed?: { readonly bytesPerSecond: number; readonly p99Ms: number };
}

export interface HeapResult {
  readonly heap: Heap;
  readonly runs: HeapRun[];
  /** Why the process did not run with this heap. */
  failure?: string;
}

/** A table of heaps, warnings of pauses near the session timeout, and the line to use. */
export function heapLines(
  results: readonly HeapResult[],
  session: { readonly key: string; readonly timeoutMs: number },
): string[] {
  const failed = results.flatMap(({ heap, failure }) =>
    failure === undefined ? [] : `With ${heap.options}: ${failure}`,
  );
  const rows = results.filter(({ failure }) => failure === undefined).map(summary);
  if (rows.length === 0) return failed;
  const titles = (Object.keys(rows[0]!.figures) as Title[]).filter(
    (title) => !Number.isNaN(rows[0]!.figures[title]),
  );
  const table = [
    ["", ...titles],
    ...rows.map(({ heap, figures }) => [
      heap.options,
      ...titles.map((title) => figureText(figures[title])),
    ]),
  ];
  const warnings = rows
    .filter(({ figures }) => figures["longest ms"] >= session.timeoutMs * SESSION_SHARE)
    .map(
      ({ heap, figures }) =>
        `Warning: with ${heap.options} a pause took ${durationText(figures["longest ms"])}, ` +
        `near ${session.key} (${durationText(session.timeoutMs)}). A longer one gets the process counted as dead.`,
    );
  const advice = rows.every(({ figures }) => figures.pauses === 0)
    ? ["No garbage was collected, so no heap is better than another. Give the program work."]
    : [
        "Of the heaps that were about as good as the best, this one takes the least memory:",
        `  ${heapLine(choose(rows))}`,
      ];
  return [...alignColumns(table, (column) => column > 0), "", ...failed, ...warnings, ...advice];
}

type Summary = ReturnType<typeof summary>;
type Title = keyof Summary["figures"];

/** A figure that was not measured is NaN. */
function summary({ heap, runs }: HeapResult) {
  const typical = (of: (run: HeapRun) => number | undefined): number =>
    median(runs.flatMap((run) => of(run) ?? []));
  const figures = {
    pauses: typical(({ pausesMs }) => pausesMs.length),
    "% paused": typical(({ pausesMs, elapsedMs }) => (100 * sum(pausesMs)) / elapsedMs),
    "longest ms": runs.flatMap(({ pausesMs }) => pausesMs).reduce((a, b) => Math.max(a, b), 0),
    "MB/s": typical(({ speed }) => speed?.bytesPerSecond) / MB,
    "p99 ms": typical(({ speed }) => speed?.p99Ms),
    "memory MB": typical(({ memoryBytes }) => memoryBytes) / MB,
  };
  return { heap, figures };
}

/** Each criterion in turn keeps the heaps that are near the best of those that are left. */
const criteria: readonly (readonly [Title, (value: number, all: number[]) => boolean])[] = [
  ["% paused", (value, all) => value <= Math.min(...all) * 1.1 + 1],
  ["MB/s", (value, all) => value >= Math.max(...all) * 0.9],
  ["p99 ms", (value, all) => value <= Math.min(...all) * 1.5],
  ["longest ms", (value, all) => value <= Math.min(...all) * 2 + 50],
  ["memory MB", (value, all) => value === Math.min(...all)],
];

function choose(rows: readonly Summary[]): Heap {
  let left = rows;
  for (const [title, isNearBest] of criteria) {
    const all = left.map(({ figures }) => figures[title]);
    if (!all.some(Number.isNaN))
      left = left.filter(({ figures }) => isNearBest(figures[title], all));
  }
  return left[0]!.heap;
}
