/** Command-line entry point of the benchmarks. */
import * as fs from "node:fs";
import { parseArgs } from "node:util";
import { removeAllFolders } from "@naru/harness/temp-directories";
import { endAllProcesses } from "@naru/harness/processes";
import { Report } from "./measure/report.ts";
import type { Benchmark } from "./benchmark.ts";
import { benchmarks } from "./benchmarks/all.ts";
import { saveResults } from "./results/save.ts";
import { sections } from "./results/sections.ts";
import { partNames, speedTable } from "./table/speed-table.ts";

const USAGE = `Usage: npm run bench -- [--quick] [--only PARTS] [options]    the main table
       npm run bench -- BENCHMARK... [options]                individual benchmarks
       npm run bench -- --save                                the results page (under an hour)

  --quick          fewer rounds and sizes, for the table (ten minutes at most) and keyed benchmarks
  --only PARTS     a comma-separated list of: ${partNames.join(", ")}
  --without-kafka  omits Apache Kafka from the table
  --rounds N       default: 5 for the table and keyed benchmarks, 3 for the others
  --json FILE      writes the figures to a file. Only the benchmarks of the results page support it
  --save           measures everything in bench/RESULTS.md, and rewrites it and the README's table.
                   It needs an idle machine and no uncommitted code, and resumes if interrupted

Benchmarks:
${benchmarks.map(({ name, about }) => `  ${name.padEnd(18)} ${about}`).join("\n")}`;

function commandLine() {
  const { values, positionals: names } = parseArgs({
    allowPositionals: true,
    options: {
      help: { type: "boolean", short: "h", default: false },
      quick: { type: "boolean", default: false },
      only: { type: "string" },
      "without-kafka": { type: "boolean", default: false },
      rounds: { type: "string" },
      json: { type: "string" },
      save: { type: "boolean", default: false },
    },
  });
  const parts = values.only?.split(",") ?? partNames;
  checkNames(names, parts);
  checkOutput(values, names);
  if (names.length > 0 && (values["without-kafka"] || parts !== partNames))
    throw new Error("--only and --without-kafka cannot be used with a benchmark name.");
  if (values.quick) checkQuickForms(names);
  if (!/^[1-9]\d*$/.test(values.rounds ?? "1"))
    throw new Error(`--rounds is '${values.rounds}', expected a positive integer.`);
  const rounds = values.rounds === undefined ? undefined : Number(values.rounds);
  return { ...values, names, parts, rounds };
}

function checkNames(names: readonly string[], parts: readonly string[]): void {
  const unknown =
    names.find((name) => !benchmarks.some((each) => each.name === name)) ??
    parts.find((part) => !partNames.includes(part));
  if (unknown !== undefined) throw new Error(`unknown benchmark or part '${unknown}'.`);
}

function checkOutput({ save, json }: { save: boolean; json?: string }, names: string[]): void {
  if (save && process.argv.length > 3) throw new Error("--save takes no other arguments.");
  if (json === undefined) return;
  if (names.length > 1) throw new Error("--json needs a single benchmark.");
  const isPublished = (name: string): boolean =>
    sections.some(({ run }) => run.split(" ")[0] === name);
  if (!names.every(isPublished)) throw new Error(`${names[0]} does not support --json.`);
}

function checkQuickForms(names: readonly string[]): void {
  const slow = benchmarks.find(({ name, hasQuickForm }) => names.includes(name) && !hasQuickForm);
  if (slow !== undefined)
    throw new Error(`${slow.name} has no quick form. Use --rounds 1 instead.`);
}

async function measure(line: ReturnType<typeof commandLine>): Promise<void> {
  const { names, parts, rounds, quick: isQuick } = line;
  const table: Benchmark = {
    name: "table",
    about: "Speed and memory of the broker and the client, compared with their targets",
    run: (report) =>
      speedTable(report, { isQuick, rounds, parts, hasKafka: !line["without-kafka"] }),
  };
  const chosen = benchmarks.filter(({ name }) => names.includes(name));
  for (const benchmark of chosen.length > 0 ? chosen : [table]) {
    const report = new Report(benchmark.name, benchmark.about);
    await benchmark.run(report, {
      rounds: rounds ?? (isQuick ? 1 : (benchmark.rounds ?? 3)),
      isQuick,
    });
    if (line.json !== undefined) fs.writeFileSync(line.json, JSON.stringify(report.data));
  }
}

function readOrExit(): ReturnType<typeof commandLine> {
  try {
    return commandLine();
  } catch (error) {
    console.error(`bench: ${(error as Error).message}\n\n${USAGE}`);
    return process.exit(2);
  }
}

process.on("exit", () => {
  endAllProcesses();
  removeAllFolders();
});
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(1));
const line = readOrExit();
if (line.help) console.log(USAGE);
else if (line.save) await saveResults();
else await measure(line);
process.exit(0);
