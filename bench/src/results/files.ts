import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { charts, svgOf } from "./charts.ts";
import { resultsPage } from "./page.ts";
import { withFigures } from "./readme-figures.ts";
import type { Results } from "./results.ts";

/** Returns the text of each file that shows the results, by its path in the repository. */
export function resultFiles(results: Results): Map<string, string> {
  const readme = fs.readFileSync(path.join(repository, "README.md"), "utf8");
  return new Map([
    ["README.md", withFigures(readme, results)],
    ["bench/RESULTS.md", resultsPage(results)],
    ...charts.map((chart) => [`bench/${chart.file}`, svgOf(chart, results)] as const),
  ]);
}

export function writeResultFiles(results: Results): void {
  for (const [file, text] of resultFiles(results)) {
    fs.writeFileSync(path.join(repository, file), text);
    console.log(`wrote ${file}`);
  }
}
