import * as os from "node:os";
import type { Spread, Summary } from "./spread.ts";

/** Summaries by measurement name, and then by contestant. */
export type Figures = Record<string, Record<string, Summary>>;

/** The name of a second, identical contestant. Its difference from the first is only noise. */
export const CONTROL = "Naru again";

/** What `--json` writes. */
export interface ReportData {
  readonly figures: Figures;
  /** Reasons why the run is not a fair comparison. */
  readonly warnings: string[];
}

/** Prints the output of a benchmark, and collects the figures that the results page can use. */
export class Report {
  readonly data: ReportData = { figures: {}, warnings: [] };

  constructor(name: string, about: string) {
    this.line(`${name}: values are medians (min-max). bench/README.md describes the method.`);
    this.line(about);
    this.line(`${describeMachine()}, load before: ${os.loadavg()[0]!.toFixed(1)}`);
  }

  line(text = ""): void {
    console.log(text);
  }

  warn(text: string): void {
    this.line(`WARNING: ${text}`);
    this.data.warnings.push(text);
  }

  /** Prints aligned columns. The first row is the header. */
  table(rows: readonly (readonly string[])[]): void {
    const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
    for (const row of rows) {
      const cells = row.map((cell, column) => cell.padEnd(widths[column]!));
      this.line(cells.join("  ").trimEnd());
    }
  }

  /** Adds a figure to `data` without printing it. A spread without values is ignored. */
  record(measurement: string, contestant: string, { summary }: Spread): void {
    if (summary !== undefined) (this.data.figures[measurement] ??= {})[contestant] = summary;
  }

  /** Adds the value of a single run to `data`, without rounding or printing it. */
  recordValue(measurement: string, contestant: string, value: number): void {
    (this.data.figures[measurement] ??= {})[contestant] = [value, value, value];
  }

  /** Prints the values from `recordValue`, with a row for each measurement. */
  valueTable(contestants: readonly string[]): void {
    const rows = Object.entries(this.data.figures).map(([measurement, values]) => [
      measurement,
      ...contestants.map((name) => values[name]?.[0].toLocaleString("en") ?? "-"),
    ]);
    this.table([["", ...contestants], ...rows]);
  }
}

export function describeMachine(): string {
  const [cpu] = os.cpus();
  const gigabytes = Math.round(os.totalmem() / 2 ** 30);
  const system = `${os.type()} ${os.release().split("-")[0]}, Node.js ${process.versions.node}`;
  return `${os.cpus().length} cores (${cpu?.model.trim()}), ${gigabytes} GB, ${system}`;
}
