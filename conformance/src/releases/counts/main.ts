// npm run counts -- [NAME] [--requests] [--seed N] [--record COMMIT]
import { parseArgs } from "node:util";
import { checkOut, root } from "../../../../tools/releases/checkout.ts";
import { baselinesOf, writeBaseline } from "./baselines.ts";
import {
  COUNT_NAMES,
  compare,
  compareMemory,
  type Allowances,
  type Measurement,
  type MemoryMeasurement,
} from "./compare.ts";
import { compareFigures } from "./loads/compare-figures.ts";
import type { Outcome } from "./loads/figures.ts";
import { printFigures } from "./loads/print-figures.ts";
import { loadPrograms } from "./loads/programs.ts";
import { runLoad } from "./loads/run-load.ts";
import { measure } from "./measure.ts";
import { startMemoryTestbed } from "./memory/memory-testbed.ts";
import { memoryPrograms, type MemoryProgram } from "./memory/programs.ts";
import { loadPackages } from "./packages.ts";
import { programs } from "./programs/index.ts";

const { positionals, values: flags } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: "string" },
    requests: { type: "boolean" },
    seed: { type: "string", default: "1" },
  },
});
const [filter = ""] = positionals;
const seed = Number(flags.seed);
const isSelected = ({ name }: { name: string }): boolean => name.includes(filter);
const allPrograms = [...programs, ...loadPrograms, ...memoryPrograms];
const selectedCount = allPrograms.filter(isSelected).length;
let failedCount = 0;

if (!Number.isInteger(seed)) exitWithUsage(`--seed is '${flags.seed}', expected an integer.`);
if (selectedCount === 0) {
  const names = allPrograms.map(({ name }) => name).join("\n");
  exitWithUsage(`No program name contains '${filter}'. The programs are:\n${names}`);
}
await (flags.record === undefined ? compareWorkingTree() : record(flags.record));

async function compareWorkingTree(): Promise<void> {
  const naru = await loadPackages(root);

  for (const program of programs.filter(isSelected)) {
    const baselines = baselinesOf(program.name);
    const current = await measure(program, naru, seed);
    printTable(program.name, COUNT_NAMES, [...baselines, ["current", current]]);
    printAllowances(program.allowances);
    reportProblems(compare(current, [...baselines.values()], program.allowances));
  }

  for (const program of loadPrograms.filter(isSelected)) {
    const baselines = baselinesOf<Outcome>(program.name);
    const current = await runLoad(program, naru, seed);
    printFigures(program.name, [...baselines, ["current", current]]);
    printAllowances(program.allowances);
    reportProblems(compareFigures(program, current, [...baselines.values()]));
  }

  for await (const [program, current] of measureMemory(root)) {
    const baselines = baselinesOf<MemoryMeasurement>(program.name);
    printTable(program.name, ["oldBytesPerRecord"], [...baselines, ["current", current]]);
    reportProblems(compareMemory(current, [...baselines.values()]));
  }

  console.log(`\n${selectedCount - failedCount} of ${selectedCount} programs passed.`);
  if (failedCount > 0) process.exitCode = 1;
}

async function record(release: string): Promise<void> {
  using checkout = checkOut(release);
  const naru = await loadPackages(checkout.directory);

  for (const program of programs.filter(isSelected)) {
    const measurement = await measure(program, naru, seed);
    printTable(program.name, COUNT_NAMES, [[release, measurement]]);
    writeBaseline(release, program, measurement);
  }

  for (const program of loadPrograms.filter(isSelected)) {
    const outcome = await runLoad(program, naru, seed);
    printFigures(program.name, [[release, outcome]]);
    writeBaseline(release, program, outcome);
  }

  for await (const [program, measurement] of measureMemory(checkout.directory)) {
    printTable(program.name, ["oldBytesPerRecord"], [[release, measurement]]);
    writeBaseline(release, program, measurement);
  }
}

async function* measureMemory(checkout: string): AsyncIterable<[MemoryProgram, MemoryMeasurement]> {
  const selected = memoryPrograms.filter(isSelected);
  if (selected.length === 0) return;

  await using testbed = await startMemoryTestbed(checkout);
  for (const program of selected) yield [program, await testbed.measure(program)];
}

function printTable<Name extends string>(
  title: string,
  names: readonly Name[],
  rows: readonly [string, Record<Name, number> & Pick<Measurement, "failure" | "requestsByApi">][],
): void {
  const line = (label: string, cells: readonly (string | number)[]): string =>
    label.padEnd(36) + cells.map((cell) => String(cell).padStart(17)).join("");

  console.log(`\n${line(title, names)}`);
  for (const [release, measurement] of rows) {
    const { failure, requestsByApi } = measurement;
    const cells = names.map((name) => measurement[name]);
    console.log(line(`  ${release}`, cells));
    if (failure !== undefined) console.log(`    Incorrect: ${failure}`);
    if (flags.requests && requestsByApi !== undefined) console.log(`    ${requestsByApi}`);
  }
}

function printAllowances(allowances: Allowances = {}): void {
  for (const [name, { max, reason }] of Object.entries(allowances)) {
    console.log(`  Allowed: ${name} up to ${max}. ${reason}`);
  }
}

function reportProblems(problems: readonly string[]): void {
  for (const problem of problems) console.log(`  FAILED: ${problem}`);
  if (problems.length > 0) failedCount += 1;
}

function exitWithUsage(message: string): never {
  console.error(message);
  process.exit(2);
}
