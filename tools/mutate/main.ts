// Measures how many planted bugs the tests catch. See "Mutation testing" in CONTRIBUTING.md.
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { isGenerated, isTest } from "../tidy/tree.ts";
import { areas } from "./areas.ts";
import { describeMutant, type Mutant, shuffle } from "./mutant.ts";
import { MutationRun, type Verdict } from "./mutation-run.ts";
import { findMutants, instrument } from "./stryker.ts";

const usage = `Usage: npm run mutate -- PATH... [options]

Runs a seeded sample of mutants against the quick tests of their package, and prints the survivors.
PATH is a source file, a directory, a glob, or one of these areas:
${Object.keys(areas).join(", ")}.

  --count N      Size of the sample, or "all". Default: 40
  --seed N       Seed of the sample. Default: 1
  --skip N       Skips the first N mutants of this seed, for a sample that does not overlap
  --only ID,ID   Runs these mutants instead of a sample
  --tests PATH   Runs only the tests in this file, directory or glob. Can be repeated
  --jobs N       Number of test processes. Default: one per core
  --verbose      Also prints the killed mutants, with the test that failed
  --list         Prints the mutants without running tests`;

const flags = {
  count: { type: "string", default: "40" },
  seed: { type: "string", default: "1" },
  skip: { type: "string", default: "0" },
  only: { type: "string" },
  tests: { type: "string", multiple: true },
  jobs: { type: "string", default: `${os.availableParallelism()}` },
  verbose: { type: "boolean", default: false },
  list: { type: "boolean" },
  help: { type: "boolean" },
} as const;

function integer(flag: string, text: string, min: number): number {
  if (/^\d+$/.test(text) && Number(text) >= min) return Number(text);
  throw new Error(`--${flag} is '${text}', expected an integer of at least ${min}.`);
}

/** Returns the files that the paths name and that `accepts` selects. Each path must match one. */
function expand(paths: readonly string[], kind: string, accepts: (file: string) => boolean) {
  const files = paths.flatMap((pattern) => {
    const found = fs
      .globSync([pattern, `${pattern}/**/*.ts`], { exclude: ["**/node_modules", "**/dist"] })
      .map((file) => path.relative(".", file).replaceAll(path.sep, "/"))
      .filter(accepts);
    if (found.length === 0) throw new Error(`'${pattern}' matches no ${kind}.`);
    return found;
  });
  return [...new Set(files)].sort();
}

const isSource = (file: string): boolean =>
  file.endsWith(".ts") && !isTest(file) && !isGenerated(file);
const isQuickTest = (file: string): boolean => /(?<!\.cluster|\.slow)\.test\.ts$/.test(file);

function packageOf(file: string): string {
  const directory = path.dirname(file);
  if (directory === file) throw new Error("the sources are not in a package.");
  return fs.existsSync(path.join(directory, "package.json")) ? directory : packageOf(directory);
}

function selectById(mutants: readonly Mutant[], ids: string): Mutant[] {
  return ids.split(",").map((id) => {
    const mutant = mutants.find((each) => each.id === id);
    if (mutant === undefined)
      throw new Error(`no mutant has the id '${id}'. Has its line changed?`);
    return mutant;
  });
}

async function testAll(
  sample: Mutant[],
  testFiles: string[],
  { jobs, verbose }: { jobs: number; verbose: boolean },
): Promise<void> {
  const run = await MutationRun.start(await instrument(sample), testFiles, jobs);
  const counts: Record<Verdict, number> = { killed: 0, timeout: 0, survived: 0, unreached: 0 };
  const queue = sample.values();
  const work = async (): Promise<void> => {
    for (const mutant of queue) {
      const { verdict, reason } = await run.test(mutant);
      counts[verdict]++;
      if (verdict === "killed" && !verbose) continue;
      console.log(`${verdict} ${describeMutant(mutant)}`);
      if (reason !== undefined) console.log(`    ${reason.split("\n")[0]}`);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  const caught = counts.killed + counts.timeout;
  const details = Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`);
  const percent = Math.round((100 * caught) / sample.length);
  console.log(`Caught ${caught} of ${sample.length} (${percent} %): ${details.join(", ")}.`);
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({ options: flags, allowPositionals: true });
  if (values.help) return console.log(usage);
  if (positionals.length === 0) throw new Error(`PATH is missing.\n\n${usage}`);
  const count = values.count === "all" ? Infinity : integer("count", values.count, 1);
  const seed = integer("seed", values.seed, 0);
  const skip = integer("skip", values.skip, 0);
  const jobs = integer("jobs", values.jobs, 1);
  const paths = positionals.flatMap((arg) => (Object.hasOwn(areas, arg) ? areas[arg]! : arg));
  const sources = expand(paths, "source file", isSource);
  const testFiles = expand(
    values.tests ?? [...new Set(sources.map(packageOf))],
    "quick test",
    isQuickTest,
  );

  const mutants = await findMutants(sources);
  const sample =
    values.only === undefined
      ? shuffle(mutants, seed).slice(skip, skip + count)
      : selectById(mutants, values.only);
  if (sample.length === 0)
    throw new Error(`the sample is empty: there are ${mutants.length} mutants.`);
  console.log(`${sample.length} of ${mutants.length} mutants, ${testFiles.length} test files.`);
  if (values.list) for (const mutant of sample) console.log(describeMutant(mutant));
  else await testAll(sample, testFiles, { jobs, verbose: values.verbose });
}

try {
  await main();
} catch (error) {
  console.error(`mutate: ${(error as Error).message}`);
  process.exitCode = 2;
}
