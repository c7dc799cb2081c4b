import { formatNumber, type Summary } from "../measure/spread.ts";
import { type Chart, charts } from "./charts.ts";
import { compare, factorOf, type Comparison } from "./comparison.ts";
import { cellsOf, controlOf, type Provenance, type Results } from "./results.ts";
import type { Section } from "./section.ts";
import { sections } from "./sections.ts";

const OTHER_MEASUREMENTS = `## Other measurements

These figures come from separate runs with earlier commits, and have no control.

- **Restoring a streams store.** On two shared AMD EPYC cores, 3 million random keys (0.55 GB)
  take 36 CPU-seconds and write 2.0 GB. Kafka Streams takes 39 and writes 1.9 GB (\`npm run bench
  -- streams-restore\`, one run).
- **A producer's burst.** On Apache Kafka 4.3, 1,000 records of 1 KB to one partition take 29 ms
  without share groups, and 133 ms with them. With \`batchSize: 262_144\`, they take 22 to 27 ms.
  These are medians of 11 bursts on one two-core machine, through a proxy that adds 5 ms to each
  round trip.
- **Importing the client.** The bundle takes about 80 ms of CPU time, or 70 ms with
  \`@naru/client\`. KafkaJS takes about 40 ms on the same machine.
`;

/** Renders bench/RESULTS.md. */
export function resultsPage(results: Results): string {
  const { commit, date, machine, peers } = results;
  const measured = sections.filter(({ run }) => run in results.runs);
  return `# Benchmark results

<!-- Written by \`npm run bench -- --save\`. The text is in src/results. -->

Unless a section names another commit, figures are from commit ${commit}, measured on ${date}
on an otherwise idle machine: ${machine}. The peers are ${peers}.

Each cell is a median, with the range of the rounds in parentheses. MB is 2^20 bytes. The control
is the first column measured again, with separate processes in the same run, so it differs only by
noise.

The last column compares the first column with the best peer, and **the rows where
Naru loses are in bold**. "Similar" means within 10%. A row is "within noise" if the control
differs as much as the peer, or if a median of one side lies in a range of the other.
[The method](README.md#reading-the-results) explains what carries over to other machines.

${measured.map((section) => sectionText(results, section)).join("\n")}
${OTHER_MEASUREMENTS}`;
}

function sectionText(results: Results, section: Section): string {
  const provenance = results.separateRuns?.[section.run];
  const paragraphs = [
    `## ${section.title}`,
    `\`npm run bench -- ${section.run}\``,
    section.description,
    ...(provenance === undefined ? [] : [provenanceText(provenance)]),
    markdownTable((section.isSingleRun ? valueTable : comparisonTable)(results, section)),
    ...charts.filter((chart) => chart.section === section).map(image),
  ];
  return `${paragraphs.join("\n\n")}\n`;
}

function comparisonTable(results: Results, section: Section): string[][] {
  const savedCells = section.rows.flatMap((row) => cellsOf(results, section, row));
  const columns = section.columns.filter((each) =>
    savedCells.some(({ column }) => column === each),
  );

  const rows = section.rows.map((row) => {
    const cells = cellsOf(results, section, row);
    const comparison = compare(results, section, row);
    const emphasis = comparison.verdict === "worse" ? "**" : "";
    return [
      emphasis + row.label + emphasis,
      ...columns
        .map((column) => cells.find((cell) => cell.column === column)?.summary)
        .toSpliced(1, 0, controlOf(results, section, row))
        .map((summary) => cellText(summary, section.limit)),
      emphasis + comparisonText(comparison) + emphasis,
    ];
  });

  const headings = columns.map(({ heading }) => heading).toSpliced(1, 0, "Control");
  return [["", ...headings, "Naru is"], ...rows];
}

function valueTable(results: Results, section: Section): string[][] {
  const rows = section.rows.map((row) => {
    const cells = cellsOf(results, section, row);
    const summaries = section.columns.map(
      (each) => cells.find(({ column }) => column === each)?.summary,
    );
    return [row.label, ...summaries.map((summary) => summary?.[0].toLocaleString("en") ?? "")];
  });
  return [["", ...section.columns.map(({ heading }) => heading)], ...rows];
}

function provenanceText({ commit, date, machine, peers, busyCores }: Provenance): string {
  const origin = `These figures are from commit ${commit}, measured on ${date}: ${machine}. The installed peers were ${peers}.`;
  if (busyCores === undefined) return origin;

  const cores = busyCores.toFixed(1);
  return `${origin} During the run, all processes, including unrelated ones, kept an average of ${cores} cores busy.`;
}

function cellText(summary: Summary | undefined, limit = Infinity): string {
  if (summary === undefined) return "";
  if (summary[1] >= limit) return `over ${limit}`;

  const [median, min, max] = summary.map((value) =>
    value >= limit ? `over ${limit}` : formatNumber(value),
  );
  return `${median} (${min}–${max})`;
}

function comparisonText({ advantage, verdict }: Comparison): string {
  if (verdict !== "better" && verdict !== "worse") return verdict;

  const factor = factorOf(advantage);
  if (factor === Infinity) return verdict;
  return `${factor.toFixed(factor < 10 ? 1 : 0)}× ${verdict}`;
}

function image({ title, file }: Chart): string {
  return `![${title}](${file})`;
}

/** The first row is the header. */
export function markdownTable([header = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  return [line(header), `|${"---|".repeat(header.length)}`, ...rows.map(line)].join("\n");
}
