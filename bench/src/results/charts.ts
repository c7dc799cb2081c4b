import * as Plot from "@observablehq/plot";
import { parseHTML } from "linkedom";
import { compare } from "./comparison.ts";
import { cellsOf, type Results } from "./results.ts";
import type { Section } from "./section.ts";
import { broker, clients, keyed } from "./sections.ts";

/** A chart that follows its section's table. */
export interface Chart {
  readonly section: Section;
  readonly title: string;
  /** Path of the SVG file, relative to the results page. */
  readonly file: string;
  plot(section: Section, results: Results): Plot.PlotOptions;
}

const RATE = ", records/s";
const [BLUE, ORANGE, GRAY] = ["#0969da", "#bc4c00", "#6e7781"];

export const charts: readonly Chart[] = [
  {
    section: broker,
    title: "Naru relative to Apache Kafka with its defaults",
    file: "charts/broker.svg",
    plot: plotAdvantages,
  },
  {
    section: keyed,
    title: "Keyed records per second by partition count",
    file: "charts/keyed.svg",
    plot: plotRates,
  },
  {
    section: clients,
    title: "Records per second by client",
    file: "charts/clients.svg",
    plot: plotRates,
  },
];

export function svgOf(chart: Chart, results: Results): string {
  const svg = Plot.plot({
    document: parseHTML("<html></html>").document,
    width: 820,
    marginBottom: 45,
    ariaLabel: chart.title,
    ...chart.plot(chart.section, results),
  });
  svg.setAttribute("xmlns", "http://www.w3.org/2000/svg");
  // An explicit background keeps the chart readable on a dark page.
  svg.setAttribute("style", "background: white; color: #1f2328; font-size: 13px");
  return `${svg.outerHTML}\n`;
}

function plotAdvantages(section: Section, results: Results): Plot.PlotOptions {
  const colors = { better: BLUE, worse: ORANGE, similar: GRAY, "within noise": GRAY };
  const bars = section.rows.map((row) => {
    const { advantage, verdict } = compare(results, section, row);
    const noiseSuffix = verdict === "within noise" ? " (noise)" : "";
    return { label: stripBackticks(row.label) + noiseSuffix, advantage, color: colors[verdict] };
  });
  return {
    marginLeft: 440,
    height: 340,
    x: {
      type: "log",
      base: 2,
      nice: true,
      grid: true,
      label: "← Kafka is better, Naru is better →",
      labelArrow: "none",
      tickFormat: (factor: number) => `${Math.max(factor, 1 / factor)}×`,
    },
    y: { domain: bars.map(({ label }) => label), label: null },
    marks: [
      Plot.barX(bars, { x1: () => 1, x2: "advantage", y: "label", fill: "color" }),
      Plot.ruleX([1]),
    ],
  };
}

/** Draws a group of bars for each of the section's rows that is in records per second. */
function plotRates(section: Section, results: Results): Plot.PlotOptions {
  const rows = section.rows.filter(({ label }) => label.endsWith(RATE));
  const bars = rows.flatMap((row) =>
    cellsOf(results, section, row).map(({ column, summary: [rate] }) => ({
      group: row.label.replace(RATE, ""),
      name: stripBackticks(column.heading),
      color: column.heading.startsWith("Naru") ? BLUE : GRAY,
      rate,
    })),
  );
  return {
    marginLeft: 215,
    marginRight: 160,
    height: 70 + 20 * rows.length * section.columns.length,
    x: { grid: true, tickFormat: "~s", label: "Records/s" },
    y: { domain: section.columns.map(({ heading }) => stripBackticks(heading)), label: null },
    fy: { domain: [...new Set(bars.map(({ group }) => group))], label: null },
    marks: [Plot.barX(bars, { x: "rate", y: "name", fy: "group", fill: "color" })],
  };
}

/** Removes Markdown's code marks. */
function stripBackticks(markdown: string): string {
  return markdown.replaceAll("`", "");
}
