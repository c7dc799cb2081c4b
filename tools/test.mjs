// Runs the project's tests by kind. Fails if a requested kind has no tests, or, with --only, if
// the file or directory has no test of any requested kind.
//
//   node tools/test.mjs quick [cluster] [slow] [--only PATH]
//
//   quick    *.test.ts, one process per core: no ports, real clock or changes to global state
//   cluster  *.cluster.test.ts, one process per file: real loopback sockets, files and processes
//   slow     *.slow.test.ts, one process per file
//
// Plain JavaScript, because `npm test` in a single package also runs it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { parseArgs } from "node:util";

const root = path.dirname(import.meta.dirname);
const defaultDirectories = [
  "packages",
  "tools",
  "harness",
  "conformance",
  "simulator",
  "bench",
  "examples",
];
// Timeout of a single test of each kind, so that a hanging test cannot block the run.
const timeoutsMs = { quick: 180_000, cluster: 180_000, slow: 900_000 };
// Every process loads and compiles the same sources, so additional processes gain little.
const QUICK_PROCESSES_MAX = 4;
// Simulations free and allocate many buffers. As in bin/naru, glibc keeps the memory for reuse.
const mallocSettings = {
  MALLOC_MMAP_THRESHOLD_: "1073741824",
  MALLOC_TRIM_THRESHOLD_: "1073741824",
};
// Those buffers also make V8 mark the whole heap about once a second, which takes up to a third of
// the CPU time. Other versions of V8 may reject these flags.
const heapFlags = process.versions.node.startsWith("24.")
  ? ["--external-memory-accounted-in-global-limit", "--initial-old-space-size=512"]
  : [];

const { positionals: kinds, values } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string" } },
});

function kindOf(file) {
  if (file.endsWith(".slow.test.ts")) return "slow";
  if (file.endsWith(".cluster.test.ts")) return "cluster";
  return file.endsWith(".test.ts") ? "quick" : undefined;
}

function* filesBelow(directory) {
  if (!fs.existsSync(directory)) return;
  if (fs.statSync(directory).isFile()) {
    yield directory;
    return;
  }

  for (const entry of fs.readdirSync(directory, { withFileTypes: true })) {
    if (entry.name === "node_modules" || entry.name === "dist") continue;
    const file = path.join(directory, entry.name);
    if (entry.isDirectory()) yield* filesBelow(file);
    else yield file;
  }
}

/** Runs the files in one test runner, which writes to `report`. Returns whether all passed. */
async function runShard(kind, files, report) {
  const words = ["--conditions=@naru/source", "--test", `--test-timeout=${timeoutsMs[kind]}`];
  words.push(`--import=${new URL("seed-properties.mjs", import.meta.url)}`);
  // Quick tests share a process, because one process per file takes twenty times as long.
  if (kind === "quick") words.push("--test-isolation=none", "--test-force-exit");
  // By default, Node.js leaves one core free, and so runs one file at a time on two cores.
  else words.push(`--test-concurrency=${os.availableParallelism()}`);
  if (kind !== "quick") words.push(`--import=${new URL("exit-after-tests.mjs", import.meta.url)}`);
  // This import must follow exit-after-tests.mjs, which starts the runner in a file's process.
  if (kind !== "cluster" && process.env.NARU_TRACK_PROMISES !== "1") {
    const untracked = new URL("untracked-promises.mjs", import.meta.url);
    words.push("--expose-internals", `--import=${untracked}`);
  }
  if (kind !== "cluster") words.push(...heapFlags);
  words.push("--test-reporter=spec", "--test-reporter-destination=stdout");

  const cache = path.join(root, "node_modules", ".cache", "naru", "compiled");
  const runner = spawn(process.execPath, [...words, ...files], {
    stdio: ["inherit", report, "inherit"],
    env: {
      ...(kind === "cluster" ? {} : mallocSettings),
      ...process.env,
      NODE_COMPILE_CACHE: cache,
    },
  });
  const [code] = await once(runner, "exit");
  return code === 0;
}

/** Runs the files in shards, prints the reports in order, and returns whether all passed. */
async function run(kind, files) {
  const coreCount = Math.min(os.availableParallelism(), QUICK_PROCESSES_MAX);
  const count = kind === "quick" ? Math.min(coreCount, files.length) : 1;
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-test-reports-"));
  const reports = Array.from({ length: count }, (_, shard) => path.join(directory, `${shard}`));
  const results = await Promise.all(
    reports.map((report, shard) => {
      const own = files.filter((_, index) => index % count === shard);
      return runShard(kind, own, shard === 0 ? "inherit" : fs.openSync(report, "w"));
    }),
  );
  for (const report of reports.slice(1)) {
    await new Promise((resolve) => process.stdout.write(fs.readFileSync(report), resolve));
  }
  fs.rmSync(directory, { recursive: true });
  return results.every(Boolean);
}

function rejectUsage(message) {
  console.error(`test: ${message}`);
  process.exit(2);
}

if (kinds.length === 0 || kinds.some((kind) => timeoutsMs[kind] === undefined))
  rejectUsage(`the kinds are '${kinds.join(" ")}', expected quick, cluster or slow.`);

const paths = values.only === undefined ? defaultDirectories : [values.only];
const selected = paths
  .flatMap((each) => [...filesBelow(each)])
  .filter((file) => kinds.includes(kindOf(file)));
if (values.only !== undefined && selected.length === 0)
  rejectUsage(`--only ${values.only} matches no ${kinds.join(" or ")} test. Check the path.`);

const failedKinds = [];
for (const kind of kinds) {
  const files = selected.filter((file) => kindOf(file) === kind);
  if (files.length > 0) {
    if (!(await run(kind, files))) failedKinds.push(kind);
  } else if (values.only === undefined) {
    console.error(`test: there is no ${kind} test, so nothing was tested.`);
    failedKinds.push(kind);
  }
}
// Repeats the failure, because the last printed report may be from a shard that passed.
if (failedKinds.length > 0) console.error(`test: FAILED: ${failedKinds.join(", ")}. See above.`);
process.exit(failedKinds.length > 0 ? 1 : 0);
