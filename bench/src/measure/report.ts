import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { withResult } from "./results-page.ts";

const resultsPage = path.join(import.meta.dirname, "..", "..", "RESULTS.md");

/** Prints the output of a benchmark, and keeps it for the results page. */
export class Report {
  readonly #name: string;
  readonly #lines: string[] = [];

  constructor(name: string, about: string) {
    this.#name = name;
    console.log(`${name}: values are medians (min-max). bench/README.md describes the method.`);
    this.line(about);
    this.line(`${today()}, ${machine()}`);
  }

  line(text = ""): void {
    console.log(text);
    this.#lines.push(text);
  }

  /** Prints aligned columns. The first row is the header. */
  table(rows: readonly (readonly string[])[]): void {
    const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
    for (const row of rows) {
      const cells = row.map((cell, column) => cell.padEnd(widths[column]!));
      this.line(cells.join("  ").trimEnd());
    }
  }

  /** Overwrites this benchmark's section of the results page, and returns the page's path. */
  save(command: string): string {
    const result = { name: this.#name, command, output: this.#lines.join("\n") };
    fs.writeFileSync(resultsPage, withResult(fs.readFileSync(resultsPage, "utf8"), result));
    return resultsPage;
  }
}

function today(): string {
  return new Date().toISOString().slice(0, 10);
}

function machine(): string {
  const [cpu] = os.cpus();
  const gigabytes = Math.round(os.totalmem() / 2 ** 30);
  const system = `${os.type()} ${os.release()}, Node ${process.version}`;
  const load = `load before: ${os.loadavg()[0]!.toFixed(1)}`;
  return `${os.cpus().length} x ${cpu?.model.trim()}, ${gigabytes} GB, ${system}, ${load}`;
}
