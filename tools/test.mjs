// Runs the project's tests. See "Where tests go" in CONTRIBUTING.md.
import { setMaxListeners } from "node:events";
import * as os from "node:os";
import { parseArgs } from "node:util";
import { Report } from "./test-runner/report.ts";
import { importsTestSize, findTestFiles, isSlow, kindOf, kinds } from "./test-runner/test-files.ts";
import { runJob } from "./test-runner/test-process.ts";

const USAGE = `Usage: node tools/test.mjs [quick] [cluster] [slow] [options]

  quick        *.test.ts: no ports, real clock or changes to global state
  cluster      *.cluster.test.ts: real loopback sockets, files and processes
  slow         *.slow.test.ts, *.slow.cluster.test.ts, and the files that depend on the test size

  --only PATH  Runs only the tests in this file or directory. Can be repeated
  --size SIZE  small, medium or large. Default: NARU_TEST_SIZE, or small (medium with "slow")
  --verbose    Prints every test with its duration, and the output of passing tests`;

const DIRECTORIES = [
  "packages",
  "tools",
  "harness",
  "conformance",
  "simulator",
  "bench",
  "examples",
];
// Every process loads and compiles the same sources, so additional processes gain little.
const QUICK_PROCESSES_MAX = 4;

function rejectUsage(message) {
  console.error(`test: ${message}\n\n${USAGE}`);
  process.exit(2);
}

function parseCommandLine() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        only: { type: "string", multiple: true },
        size: { type: "string", default: process.env.NARU_TEST_SIZE },
        verbose: { type: "boolean", default: false },
        help: { type: "boolean", short: "h" },
      },
    });
  } catch (error) {
    return rejectUsage(error.message);
  }
}

function selectFiles(requested, only) {
  const isRequested = (file) =>
    requested.includes(isSlow(file) ? "slow" : kindOf(file)) ||
    (requested.includes("slow") && importsTestSize(file));
  if (only === undefined) return DIRECTORIES.flatMap(findTestFiles).filter(isRequested);

  const files = only.flatMap((target) => {
    const found = findTestFiles(target).filter(isRequested);
    if (found.length === 0)
      rejectUsage(`--only ${target} matches no ${requested.join(" or ")} test. Check the path.`);
    return found;
  });
  return [...new Set(files)];
}

/** Quick tests share processes, because one process per file takes twenty times as long. */
function groupByProcess(kind, files) {
  const count =
    kind === "quick" ? Math.min(os.availableParallelism(), QUICK_PROCESSES_MAX) : files.length;
  return [...Map.groupBy(files, (_, index) => index % count).values()];
}

const { positionals: requested, values: flags } = parseCommandLine();
if (flags.help) {
  console.log(USAGE);
  process.exit(0);
}

const size = flags.size ?? (requested.includes("slow") ? "medium" : "small");
if (requested.length === 0 || requested.some((kind) => !kinds.includes(kind)))
  rejectUsage(`the kinds are '${requested.join(" ")}', expected quick, cluster or slow.`);
if (!["small", "medium", "large"].includes(size))
  rejectUsage(`the size is '${size}', expected small, medium or large.`);

const selected = selectFiles(requested, flags.only);
console.log(`Running ${selected.length} test files at size ${size}.`);

// The longest jobs start first, so that the workers finish together.
const jobs = ["quick", "slow", "cluster"]
  .flatMap((kind) => {
    const kindFiles = selected.filter((file) => kindOf(file) === kind);
    return groupByProcess(kind, kindFiles).map((files) => ({ kind, files, size }));
  })
  .values();
const interruption = new AbortController();
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => interruption.abort());
const { signal } = interruption;
setMaxListeners(0, signal);

const report = new Report();
const work = async () => {
  for (const job of jobs)
    if (!signal.aborted) await runJob(job, report, { verbose: flags.verbose, signal });
};
// Cluster tests often wait, so one worker more than there are cores keeps the cores busy.
await Promise.all(Array.from({ length: os.availableParallelism() + 1 }, work));

if (size === "small" && report.counts.skipped > 0)
  console.log("The small size skips slow tests. `npm run test:slow` runs them.");
process.exitCode = report.finish() && !signal.aborted ? 0 : 1;
