// Compares two checkouts on random listener loads.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { messageOf } from "@naru/runtime";
import { checkOut, root, type Checkout } from "../../../../../tools/releases/checkout.ts";
import { printFigures } from "../loads/print-figures.ts";
import { compareLoad } from "./compare-load.ts";
import { drawLoad } from "./draw-load.ts";
import { LoadProcess } from "./load-process.ts";
import { describeLoad, reportOf, type LoadResult } from "./report.ts";

const USAGE =
  "Usage: npm run counts:random -- BASE [CANDIDATE] [--count N] [--first N] [--load N] [--jobs N]";
const PROGRESS_INTERVAL = 25;

try {
  await main();
} catch (error) {
  console.error(`${messageOf(error)}\n${USAGE}`);
  process.exitCode = 2;
}

async function main(): Promise<void> {
  const { positionals, values: flags } = parseArgs({
    allowPositionals: true,
    options: {
      count: { type: "string", default: "300" },
      first: { type: "string", default: "1" },
      load: { type: "string" },
      jobs: { type: "string", default: `${availableParallelism()}` },
    },
  });
  const [baseCommit, candidateCommit, extra] = positionals;
  if (baseCommit === undefined || extra !== undefined) throw new Error("Expected 1 or 2 commits.");

  const first = positiveInteger("first", flags.first);
  const isSingle = flags.load !== undefined;
  const numbers = isSingle
    ? [positiveInteger("load", flags.load!)]
    : Array.from({ length: positiveInteger("count", flags.count) }, (_, index) => first + index);
  const jobCount = positiveInteger("jobs", flags.jobs);

  using base = checkOut(baseCommit);
  using candidate = candidateCommit === undefined ? workingTree() : checkOut(candidateCommit);
  console.log(`Comparing ${candidateCommit ?? "the working tree"} with ${baseCommit}.\n`);

  const results: LoadResult[] = [];
  const queue = numbers.values();

  async function runJob(): Promise<void> {
    using before = new LoadProcess(base.directory);
    using after = new LoadProcess(candidate.directory);

    for (const number of queue) {
      const load = drawLoad(number);
      const comparison = await compareLoad(load, before, after);
      results.push({ number, load, ...comparison });
      if (results.length % PROGRESS_INTERVAL === 0)
        console.error(`Compared ${results.length} of ${numbers.length} loads.`);
    }
  }

  await Promise.all(Array.from({ length: jobCount }, runJob));
  if (isSingle) printRuns(results[0]!);
  console.log(`\n${reportOf(results)}`);

  if (results.some(({ findings }) => findings.length > 0)) process.exitCode = 1;
}

function printRuns({ number, load, outcomes }: LoadResult): void {
  console.log(describeLoad(number, load));
  printFigures("Figures", outcomes);
}

function workingTree(): Checkout {
  return { directory: root, [Symbol.dispose]() {} };
}

function positiveInteger(flag: string, text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  throw new Error(`--${flag} is '${text}', expected a positive integer.`);
}
