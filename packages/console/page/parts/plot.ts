import {
  DAY_MS,
  HOUR_MS,
  MINUTE_MS,
  SECOND_MS,
  type HistoryPoint,
  type LagHistory,
} from "@naru/monitor/words";
import uPlot from "uplot";
import { language, t, formatTime, type Text } from "../language/language.ts";

const HEIGHT = 170;
const compactFormat = new Intl.NumberFormat(language, {
  notation: "compact",
  maximumSignificantDigits: 3,
});
/** Axis tick intervals that are round durations. */
const durationSteps = [
  ...[SECOND_MS, MINUTE_MS].flatMap((unitMs) => [1, 2, 5, 10, 30].map((count) => count * unitMs)),
  ...[1, 2, 6, 12].map((count) => count * HOUR_MS),
  ...[1, 2, 7, 30, 100, 1_000, 10_000].map((count) => count * DAY_MS),
];

export interface PlotSpec {
  /** The series to plot. `colour` is the name of a CSS custom property. */
  readonly lines: readonly {
    readonly label: Text;
    readonly field: keyof HistoryPoint;
    readonly colour: string;
  }[];
  readonly format: (value: number | null) => string;
}

/**
 * Converts a history to uPlot data: timestamps, one array per series, and then rebalances. Periods
 * without samples become gaps in the lines.
 */
export function dataOf({ points, stepMs }: LagHistory, { lines }: PlotSpec): uPlot.AlignedData {
  const withGaps = points.flatMap((point, index): Partial<HistoryPoint>[] => {
    const isBeforeGap =
      (points[index + 1]?.timeMs ?? 0) - point.timeMs > Math.max(3 * stepMs, 30 * SECOND_MS);
    return isBeforeGap ? [point, { timeMs: point.timeMs + stepMs }] : [point];
  });
  const fields = ["timeMs", ...lines.map(({ field }) => field), "rebalances"] as const;
  return fields.map((field) => withGaps.map((point) => point[field] ?? null)) as uPlot.AlignedData;
}

/** Creates a chart that resizes with its element. Colours are read on each draw for dark mode. */
export function createPlot(element: HTMLElement, { lines, format }: PlotSpec): uPlot {
  const colour =
    (name: string, alpha = "") =>
    (): string =>
      getComputedStyle(element).getPropertyValue(name).trim() + alpha;
  const axis = {
    stroke: colour("--muted"),
    font: `11px ${getComputedStyle(element).fontFamily}`,
    ticks: { show: false },
  };
  const isDuration = lines[0]!.field === "waitingMs";
  const resizeObserver = new ResizeObserver(() =>
    plot.setSize({ width: element.clientWidth, height: HEIGHT }),
  );

  const options: uPlot.Options = {
    width: element.clientWidth,
    height: HEIGHT,
    ms: 1,
    cursor: { y: false, drag: { x: false }, sync: { key: "history" } },
    scales: {
      y: { range: (_, __, max) => [0, Math.max(isDuration ? 4 * SECOND_MS : 4, max * 1.1)] },
    },
    axes: [
      {
        ...axis,
        size: 26,
        space: 80,
        grid: { show: false },
        values: (_, times) => timeLabels(times),
      },
      {
        ...axis,
        size: 66,
        grid: { stroke: colour("--line"), width: 1 },
        ...(isDuration ? { incrs: durationSteps } : {}),
        values: (_, values) =>
          values.map((value) => (isDuration ? format(value) : compactFormat.format(value))),
      },
    ],
    series: [
      { label: t("Time"), value: (_, ms: number | null) => (ms === null ? "" : formatTime(ms)) },
      ...lines.map((line): uPlot.Series => ({
        label: t(line.label),
        stroke: colour(line.colour),
        fill: colour(line.colour, lines.length === 1 ? "22" : "00"),
        width: 2,
        points: { show: false },
        value: (_, value: number | null) => (value === null ? "" : format(value)),
      })),
    ],
    hooks: {
      draw: [(drawn) => markRebalances(drawn, colour("--muted")())],
      destroy: [() => resizeObserver.disconnect()],
    },
  };

  const plot = new uPlot(options, dataOf({ points: [], stepMs: 0 }, { lines, format }), element);
  resizeObserver.observe(element);
  return plot;
}

/** Formats time axis labels with only the date and time parts that differ between ticks. */
function timeLabels(times: readonly number[]): string[] {
  const stepMs = (times[1] ?? 0) - times[0]!;
  if (stepMs >= 6 * HOUR_MS)
    return times.map((ms) => formatTime(ms).slice(5, stepMs > 12 * HOUR_MS ? 10 : 16));
  return times.map((ms) => formatTime(ms).slice(11, stepMs < MINUTE_MS ? 19 : 16));
}

function markRebalances(plot: uPlot, colour: string): void {
  const { ctx, bbox, data } = plot;
  ctx.save();
  ctx.strokeStyle = colour;
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([3 * devicePixelRatio, 3 * devicePixelRatio]);
  ctx.beginPath();
  for (const [index, timeMs] of data[0].entries()) {
    if (!data.at(-1)![index]) continue;
    const x = Math.round(plot.valToPos(timeMs, "x", true)) + 0.5;
    ctx.moveTo(x, bbox.top);
    ctx.lineTo(x, bbox.top + bbox.height);
  }
  ctx.stroke();
  ctx.restore();
}
