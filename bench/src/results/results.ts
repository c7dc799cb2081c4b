import * as fs from "node:fs";
import * as path from "node:path";
import { CONTROL, type Figures } from "../measure/report.ts";
import type { Summary } from "../measure/spread.ts";
import type { Column, Row, Section } from "./section.ts";

/** When, where and against which peers figures were measured. */
export interface Provenance {
  readonly commit: string;
  readonly date: string;
  readonly machine: string;
  /** The names and versions of the other brokers and clients. */
  readonly peers: string;
  /** The average CPU usage of the whole machine during a run that was saved separately. */
  readonly busyCores?: number;
}

/** The published figures. */
export interface Results extends Provenance {
  /** Figures by the arguments of the command that measured them. */
  readonly runs: Record<string, Figures>;
  /** The provenance of each run that was saved separately from the others. */
  readonly separateRuns?: Record<string, Provenance>;
}

/** One figure of a table. */
export interface Cell {
  readonly column: Column;
  readonly summary: Summary;
}

export const RESULTS_FILE = path.join(import.meta.dirname, "../../results.json");

export function readResults(file = RESULTS_FILE): Results {
  return JSON.parse(fs.readFileSync(file, "utf8")) as Results;
}

/** Returns a row's figures, with Naru's first. A peer that was not measured has no cell. */
export function cellsOf(results: Results, section: Section, row: Row): [Cell, ...Cell[]] {
  const figures = results.runs[section.run]?.[row.measurement] ?? {};
  const [naru, ...others] = section.columns.flatMap((column) => {
    const summary = figures[column.contestant];
    return summary === undefined ? [] : [{ column, summary }];
  });
  if (naru === undefined || naru.column !== section.columns[0] || others.length === 0)
    throw new Error(`'${section.run}' has no comparison for '${row.measurement}'.`);
  return [naru, ...others];
}

/** Returns the figure of the second, identical run of the section's first column. */
export function controlOf(results: Results, section: Section, row: Row): Summary {
  const summary = results.runs[section.run]?.[row.measurement]?.[CONTROL];
  if (summary === undefined)
    throw new Error(`'${section.run}' has no control for '${row.measurement}'.`);
  return summary;
}
