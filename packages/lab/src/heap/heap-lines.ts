import { alignColumns } from "../report/align-columns.ts";
import { median, sum } from "../statistics.ts";
import { durationText, figureText, MB } from "../units.ts";
import { heapLine, type Heap } from "./heaps.ts";

/** Heartbeats are a third of a session apart, so a pause of that length makes one late. */
const SESSION_SHARE = 1 / 3;

/** The measurements of one process run with one heap configuration. */
export interface HeapRun {
  readonly pausesMs: readonly number[];
  readonly elapsedMs: number;
  /** Peak resident memory, or undefined if the OS does not report it. */
  readonly memoryBytes: number | undefined;
  /** Throughput and latency, if the process is a broker under the lab's load. */
  readonly speed?: { readonly bytesPerSecond: number; readonly p99Ms: number };
}

export interface HeapResult {
  readonly heap: Heap;
  readonly runs: HeapRun[];
  /** The reason why the process failed with this heap configuration. */
  failure?: string;
}

/** Formats a results table, warnings about long GC pauses, and the recommended options. */
export function heapLines(
  results: readonly HeapResult[],
  session: { readonly key: string; readonly timeoutMs: number },
): string[] {
  const failureLines = results.flatMap(({ heap, failure }) =>
    failure === undefined ? [] : `With ${heap.options}: ${failure}`,
  );
  const rows = results.filter(({ failure }) => failure === undefined).map(summary);
  if (rows.length === 0) return failureLines;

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
        `near ${session.key} (${durationText(session.timeoutMs)}). A longer pause can expire the session.`,
    );
  const advice = rows.every(({ figures }) => figures.pauses === 0)
    ? ["No garbage was collected, so no heap is better than another. Run the program under load."]
    : [
        "Among the best-performing heap settings, this one uses the least memory:",
        `  ${heapLine(chooseBestHeap(rows))}`,
      ];

  return [
    ...alignColumns(table, (column) => column > 0),
    "",
    ...failureLines,
    ...warnings,
    ...advice,
  ];
}

type Summary = ReturnType<typeof summary>;
type Title = keyof Summary["figures"];

/** Aggregates the runs of one heap configuration. A metric that was not measured is NaN. */
function summary({ heap, runs }: HeapResult) {
  const medianOf = (metricOf: (run: HeapRun) => number | undefined): number =>
    median(runs.flatMap((run) => metricOf(run) ?? []));
  const figures = {
    pauses: medianOf(({ pausesMs }) => pausesMs.length),
    "% paused": medianOf(({ pausesMs, elapsedMs }) => (100 * sum(pausesMs)) / elapsedMs),
    "longest ms": runs.flatMap(({ pausesMs }) => pausesMs).reduce((a, b) => Math.max(a, b), 0),
    "MB/s": medianOf(({ speed }) => speed?.bytesPerSecond) / MB,
    "p99 ms": medianOf(({ speed }) => speed?.p99Ms),
    "memory MB": medianOf(({ memoryBytes }) => memoryBytes) / MB,
  };
  return { heap, figures };
}

/** Filters, applied in order. Each keeps the remaining heaps that are close to the best. */
const criteria: readonly (readonly [Title, (value: number, all: number[]) => boolean])[] = [
  ["% paused", (value, all) => value <= Math.min(...all) * 1.1 + 1],
  ["MB/s", (value, all) => value >= Math.max(...all) * 0.9],
  ["p99 ms", (value, all) => value <= Math.min(...all) * 1.5],
  ["longest ms", (value, all) => value <= Math.min(...all) * 2 + 50],
  ["memory MB", (value, all) => value === Math.min(...all)],
];

function chooseBestHeap(rows: readonly Summary[]): Heap {
  let remaining = rows;
  for (const [title, isNearBest] of criteria) {
    const all = remaining.map(({ figures }) => figures[title]);
    if (!all.some(Number.isNaN))
      remaining = remaining.filter(({ figures }) => isNearBest(figures[title], all));
  }
  return remaining[0]!.heap;
}
