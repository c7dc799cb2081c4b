import { FIGURE_NAMES, type Outcome } from "./figures.ts";

/** Prints a table with one column for each outcome. Figures that are all zero are omitted. */
export function printFigures(title: string, outcomes: readonly [string, Outcome][]): void {
  const runs = outcomes.flatMap(([label, outcome]) =>
    "failure" in outcome ? [] : [{ label, figures: outcome }],
  );
  const printRow = (label: string, cells: readonly (string | number)[]): void =>
    console.log(label.padEnd(44) + cells.map((cell) => String(cell).padStart(12)).join(""));

  console.log();
  printRow(
    title,
    runs.map(({ label }) => label),
  );
  for (const name of [...FIGURE_NAMES, "rereadBytes", "isolatedKeys"] as const) {
    const cells = runs.map(({ figures }) => figures[name]);
    if (cells.some((cell) => cell !== 0)) printRow(`  ${name}`, cells);
  }

  for (const [label, outcome] of outcomes) {
    if ("failure" in outcome) console.log(`  ${label}: ${outcome.failure.replaceAll(/\s+/g, " ")}`);
  }
}
