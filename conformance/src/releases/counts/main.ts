// npm run counts -- [NAME] [--requests] [--seed N] [--record COMMIT]
import { parseArgs } from "node:util";
import { checkOut, root } from "../../../../tools/releases/checkout.ts";
import { baselinesOf, writeBaseline } from "./baselines.ts";
import { COUNT_NAMES, compare, type Measurement } from "./compare.ts";
import { measure } from "./measure.ts";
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
const selected = programs.filter(({ name }) => name.includes(filter));

if (!Number.isInteger(seed)) exitWithUsage(`--seed is '${flags.seed}', expected an integer.`);
if (selected.length === 0) {
  const names = programs.map(({ name }) => name).join("\n");
  exitWithUsage(`No program name contains '${filter}'. The programs are:\n${names}`);
}
await (flags.record === undefined ? compareWorkingTree() : record(flags.record));

async function compareWorkingTree(): Promise<void> {
  const naru = await loadPackages(root);
  let failedCount = 0;

  for (const program of selected) {
    const baselines = baselinesOf(program.name);
    const current = await measure(program, naru, seed);
    printTable(program.name, [...baselines, ["current", current]]);

    const problems = compare(current, [...baselines.values()], program.allowances);
    for (const [name, { max, reason }] of Object.entries(program.allowances ?? {})) {
      console.log(`  Allowed: ${name} up to ${max}. ${reason}`);
    }
    for (const problem of problems) console.log(`  FAILED: ${problem}`);
    if (problems.length > 0) failedCount += 1;
  }

  console.log(`\n${selected.length - failedCount} of ${selected.length} programs passed.`);
  if (failedCount > 0) process.exitCode = 1;
}

async function record(release: string): Promise<void> {
  using checkout = checkOut(release);
  const naru = await loadPackages(checkout.directory);

  for (const program of selected) {
    const measurement = await measure(program, naru, seed);
    printTable(program.name, [[release, measurement]]);
    writeBaseline(release, program, measurement);
  }
}

function printTable(title: string, rows: readonly [string, Measurement][]): void {
  const line = (label: string, cells: readonly (string | number)[]): string =>
    label.padEnd(36) + cells.map((cell) => String(cell).padStart(15)).join("");

  console.log(`\n${line(title, COUNT_NAMES)}`);
  for (const [release, measurement] of rows) {
    const cells = COUNT_NAMES.map((name) => measurement[name]);
    console.log(line(`  ${release}`, cells));
    if (measurement.failure !== undefined) console.log(`    Incorrect: ${measurement.failure}`);
    if (flags.requests) console.log(`    ${measurement.requestsByApi}`);
  }
}

function exitWithUsage(message: string): never {
  console.error(message);
  process.exit(2);
}
