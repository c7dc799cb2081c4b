import type { CandidateResult, Row } from "../compare/rows.ts";
import { valueText } from "./comparison-lines.ts";
import { markup, type Markup } from "./markup.ts";

const BAR_PITCH = 42;
/** Vertical bounds of the plot area, in pixels from the top. */
const [TOP, BOTTOM] = [24, 150];

/** Draws one zero-based bar per candidate, with a dot for each round or failure trial. */
export function barChart(row: Row, names: readonly string[]): Markup {
  const scale = scaleOf(row);
  const x = (value: number): Markup => markup`${scale(value) * 98}%`;
  const bars = row.figures.map((figure, index) => {
    const y = index * BAR_PITCH;
    return markup`<text y="${y + 14}">${names[index]}: <tspan>${valueText(figure)}</tspan></text>
      <rect class="track" y="${y + 20}" height="14" width="100%"/>
      <rect class="${classOf(figure)}" y="${y + 20}" height="14" width="${x(figure?.value ?? 0)}"/>
      ${figure?.values.map((value) => markup`<circle cx="${x(value)}" cy="${y + 27}" r="2"/>`)}`;
  });
  return chartFrame(row, names.length * BAR_PITCH, bars);
}

/** Draws a line chart of a sweep, with evenly spaced values. The baseline is a dashed line. */
export function curveChart(row: Row, names: readonly string[]): Markup {
  const scale = scaleOf(row);
  const [baseline, ...figures] = row.figures;
  const x = (index: number): Markup => markup`${((index + 0.5) * 100) / figures.length}%`;
  const y = (value: number): number => BOTTOM - scale(value) * (BOTTOM - TOP);
  const horizontalLine = (kind: string, value: number): Markup =>
    markup`<line class="${kind}" x2="100%" y1="${y(value)}" y2="${y(value)}"/>`;

  const segments = figures.map((from, index) => {
    const to = figures[index + 1];
    if (from === undefined || to === undefined) return undefined;
    const start = markup`x1="${x(index)}" y1="${y(from.value)}"`;
    return markup`<line class="curve" ${start} x2="${x(index + 1)}" y2="${y(to.value)}"/>`;
  });

  const points = figures.map((figure, index) => {
    const dot = (value: number, kind: string, radius: number): Markup =>
      markup`<circle class="${kind}" cx="${x(index)}" cy="${y(value)}" r="${radius}"/>`;
    const top = y(Math.max(0, ...(figure?.values ?? [])));
    return markup`<g text-anchor="middle">
      ${figure?.values.map((value) => dot(value, "", 2))}
      ${figure && dot(figure.value, classOf(figure), 5)}
      <text x="${x(index)}" y="${top - 9}"><tspan>${valueText(figure)}</tspan></text>
      <text x="${x(index)}" y="${BOTTOM + 20}">${names[index + 1]?.split("=")[1]}</text></g>`;
  });

  const key = names[1]?.split("=")[0];
  const legend = markup`<text x="50%" y="${BOTTOM + 40}" text-anchor="middle">${key} (dashed: ${names[0]})</text>`;
  const horizontalLines = [
    horizontalLine("axis", 0),
    baseline && horizontalLine("baseline", baseline.value),
  ];
  return chartFrame(row, BOTTOM + 46, [markup`${horizontalLines}${segments}${points}${legend}`]);
}

export function classOf(figure: CandidateResult | undefined): string {
  const kind = figure?.verdict?.kind ?? "same";
  return kind === "inconclusive" ? "same" : kind;
}

export function rowTitle({ unit, failure }: Row): string {
  return failure === undefined ? unit : `${failure}: ${unit}`;
}

/** Returns a function that scales a row's values to the range [0, 1]. */
function scaleOf({ figures }: Row): (value: number) => number {
  const highest = Math.max(...figures.flatMap((figure) => figure?.values ?? []));
  return (value) => (highest > 0 ? value / highest : 0);
}

function chartFrame(row: Row, height: number, content: readonly Markup[]): Markup {
  return markup`<figure><figcaption>${rowTitle(row)}</figcaption>
    <svg role="img" aria-label="${rowTitle(row)}" width="100%" height="${height}">${content}</svg>
    </figure>`;
}
