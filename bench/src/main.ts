/** Command-line entry point of the benchmarks. */
import * as fs from "node:fs";
import { parseArgs } from "node:util";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { killAllProcesses } from "@naru/harness/processes";
import { Report } from "./measure/report.ts";
import type { Benchmark } from "./benchmark.ts";
import { benchmarks } from "./benchmarks/all.ts";
import { saveResults, saveRun } from "./results/save.ts";
import { sections } from "./results/sections.ts";
import { partNames, speedTable } from "./table/speed-table.ts";

const USAGE = `Usage: npm run bench -- [--quick] [--only PARTS] [options]    the main table
       npm run bench -- BENCHMARK... [options]                individual benchmarks
       npm run bench -- --save                                the results page (over two hours)
       npm run bench -- --save BENCHMARK                      only its sections of that page

  --quick          fewer rounds and sizes, for the table (ten minutes at most), keyed, service
                   and streams-throughput
  --only PARTS     a comma-separated list of: ${partNames.join(", ")}
${benchmarks.flatMap(({ name, parts }) => (parts ? `${" ".repeat(19)}For ${name}: ${parts.join(", ")}` : [])).join("\n")}
  --without-kafka  omits Apache Kafka from the table
  --rounds N       default: 3 or 5, depending on the benchmark
  --json FILE      writes the figures to a file. Only the benchmarks of the results page support it
  --save           measures everything in bench/RESULTS.md, and rewrites it and the README's table.
                   It needs an idle machine and no uncommitted code, and resumes if interrupted

Benchmarks:
${benchmarks.map(({ name, about }) => `  ${name.padEnd(19)} ${about}`).join("\n")}`;

function parseCommandLine() {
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
  const only = values.only?.split(",") ?? [];
  checkNames(names, only);
  checkOutput(values, names);
  if (names.length > 0 && values["without-kafka"])
    throw new Error("--without-kafka cannot be used with a benchmark name.");
  if (values.quick) checkQuickForms(names);
  if (!/^[1-9]\d*$/.test(values.rounds ?? "1"))
    throw new Error(`--rounds is '${values.rounds}', expected a positive integer.`);
  const rounds = values.rounds === undefined ? undefined : Number(values.rounds);
  return { ...values, names, only, rounds };
}

function checkNames(names: readonly string[], parts: readonly string[]): void {
  const checkParts = (owner: string, known: readonly string[] = []): void => {
    const unknown = parts.find((part) => !known.includes(part));
    if (unknown !== undefined) throw new Error(`--only: ${owner} has no part '${unknown}'.`);
  };

  if (names.length === 0) checkParts("the table", partNames);
  for (const name of names) {
    const benchmark = benchmarks.find((each) => each.name === name);
    if (benchmark === undefined) throw new Error(`unknown benchmark '${name}'.`);
    checkParts(name, benchmark.parts);
  }
}

function checkOutput({ save, json }: { save: boolean; json?: string }, names: string[]): void {
  if (save && process.argv.length > 3 + names.length)
    throw new Error("--save takes no other options.");
  if (!save && json === undefined) return;

  const option = save ? "--save" : "--json";
  if (names.length > 1) throw new Error(`${option} needs a single benchmark.`);
  if (!names.every(publishedRun)) throw new Error(`${names[0]} does not support ${option}.`);
}

/** Returns the arguments with which the results page runs a benchmark. */
function publishedRun(name: string): string | undefined {
  return sections.find(({ run }) => run.split(" ")[0] === name)?.run;
}

function checkQuickForms(names: readonly string[]): void {
  const slow = benchmarks.find(({ name, hasQuickForm }) => names.includes(name) && !hasQuickForm);
  if (slow !== undefined)
    throw new Error(`${slow.name} has no quick form. Use --rounds 1 instead.`);
}

async function measure(cliOptions: ReturnType<typeof parseCommandLine>): Promise<void> {
  const { names, only, rounds, quick: isQuick } = cliOptions;
  const parts = only.length > 0 ? only : partNames;
  const table: Benchmark = {
    name: "table",
    about: "Speed and memory of the broker and the client, compared with their targets",
    run: (report) =>
      speedTable(report, { isQuick, rounds, parts, hasKafka: !cliOptions["without-kafka"] }),
  };
  const chosen = benchmarks.filter(({ name }) => names.includes(name));
  for (const benchmark of chosen.length > 0 ? chosen : [table]) {
    const report = new Report(benchmark.name, benchmark.about);
    await benchmark.run(report, {
      rounds: rounds ?? (isQuick ? 1 : (benchmark.rounds ?? 3)),
      isQuick,
      only,
    });
    if (cliOptions.json !== undefined)
      fs.writeFileSync(cliOptions.json, JSON.stringify(report.data));
  }
}

function parseOrExit(): ReturnType<typeof parseCommandLine> {
  try {
    return parseCommandLine();
  } catch (error) {
    console.error(`bench: ${(error as Error).message}\n\n${USAGE}`);
    return process.exit(2);
  }
}

process.on("exit", () => {
  killAllProcesses();
  removeAllDirectories();
});
for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => process.exit(1));
const cliOptions = parseOrExit();
if (cliOptions.help) console.log(USAGE);
else if (cliOptions.save && cliOptions.names.length > 0)
  await saveRun(publishedRun(cliOptions.names[0]!)!);
else if (cliOptions.save) await saveResults();
else await measure(cliOptions);
process.exit(0);
