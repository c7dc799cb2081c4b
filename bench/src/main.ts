/** Command-line entry point of the benchmarks. */
import { parseArgs } from "node:util";
import { removeAllFolders } from "@naru/harness/temp-directories";
import { endAllProcesses } from "@naru/harness/processes";
import { Report } from "./measure/report.ts";
import type { Benchmark } from "./benchmark.ts";
import { benchmarks } from "./benchmarks/all.ts";
import { partNames, speedTable } from "./table/speed-table.ts";

const USAGE = `Usage: npm run bench -- [--quick] [--only PARTS] [options]    the main table
       npm run bench -- BENCHMARK... [options]                individual benchmarks

  --quick          fewer rounds and sizes, for the table (ten minutes at most) and keyed benchmarks
  --only PARTS     a comma-separated list of: ${partNames.join(", ")}
  --without-kafka  omits Apache Kafka from the table
  --rounds N       default: 5 for the table and keyed benchmarks, 3 for the others
  --save           overwrites the result in bench/RESULTS.md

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
      save: { type: "boolean", default: false },
    },
  });
  const parts = values.only?.split(",") ?? partNames;
  checkNames(names, parts);
  const isPartial = values.quick || values["without-kafka"] || parts !== partNames;
  if (names.length > 0 && (values["without-kafka"] || parts !== partNames))
    throw new Error("--only and --without-kafka cannot be used with a benchmark name.");
  if (values.quick) checkQuickForms(names);
  if (!/^[1-9]\d*$/.test(values.rounds ?? "1"))
    throw new Error(`--rounds is '${values.rounds}', expected a positive integer.`);
  const rounds = values.rounds === undefined ? undefined : Number(values.rounds);
  return { ...values, names, parts, rounds, isPartial };
}

function checkNames(names: readonly string[], parts: readonly string[]): void {
  const unknown =
    names.find((name) => !benchmarks.some((each) => each.name === name)) ??
    parts.find((part) => !partNames.includes(part));
  if (unknown !== undefined) throw new Error(`unknown benchmark or part '${unknown}'.`);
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
    // A partial run is saved in its own section, so that it does not replace the full result.
    const report = new Report(benchmark.name + (line.isPartial ? "-partial" : ""), benchmark.about);
    await benchmark.run(report, {
      rounds: rounds ?? (isQuick ? 1 : (benchmark.rounds ?? 3)),
      isQuick,
    });
    const args = process.argv
      .slice(2)
      .filter((arg) => arg === benchmark.name || !names.includes(arg));
    if (line.save) console.log(`Saved to ${report.save(`npm run bench -- ${args.join(" ")}`)}`);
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
else await measure(line);
process.exit(0);
