// Runs the project's tests by kind, and fails when a kind has none.
//
//   node tools/test.mjs quick [cluster] [slow] [--only DIR]
//
//   quick    *.test.ts, one process per core: no ports, no real clock, no change of global state
//   cluster  *.cluster.test.ts, a process each: real sockets on loopback, files, processes
//   slow     *.slow.test.ts, a process each
//
// Plain JavaScript: it is also what `npm test` of a single package calls.
import { spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { parseArgs } from "node:util";

const root = path.dirname(import.meta.dirname);
const defaultFolders = [
  "packages",
  "tools",
  "harness",
  "conformance",
  "simulator",
  "bench",
  "examples",
];
// A test that hangs must not hang its run: the longest of each kind, in milliseconds.
const timeoutsMs = { quick: 180_000, cluster: 180_000, slow: 900_000 };
// Every process loads and compiles the same source, so more of them gain little.
const QUICK_PROCESSES_MAX = 4;

const { positionals: kinds, values } = parseArgs({
  allowPositionals: true,
  options: { only: { type: "string" } },
});

function kindOf(file) {
  if (file.endsWith(".slow.test.ts")) return "slow";
  if (file.endsWith(".cluster.test.ts")) return "cluster";
  return file.endsWith(".test.ts") ? "quick" : undefined;
}

function* filesBelow(folder) {
  if (!fs.existsSync(folder)) return;
  for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
    if (entry.name === "node_modules" || entry.name === "dist") continue;
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) yield* filesBelow(file);
    else yield file;
  }
}

/** Runs the files in one test runner, which writes to `report`. Returns whether all passed. */
async function runShard(kind, files, report) {
  const words = ["--conditions=@naru/source", "--test", `--test-timeout=${timeoutsMs[kind]}`];
  words.push(`--import=${new URL("seed-properties.mjs", import.meta.url)}`);
  // Quick tests share a process: a process for each file takes twenty times as long.
  if (kind === "quick") words.push("--test-isolation=none", "--test-force-exit");
  // They only compute: a core each, where Node would leave one free.
  if (kind === "slow") words.push(`--test-concurrency=${os.availableParallelism()}`);
  words.push("--test-reporter=spec", "--test-reporter-destination=stdout");
  const cache = path.join(root, "node_modules", ".cache", "naru", "compiled");
  const runner = spawn(process.execPath, [...words, ...files], {
    stdio: ["inherit", report, "inherit"],
    env: { ...process.env, NODE_COMPILE_CACHE: cache },
  });
  const [code] = await once(runner, "exit");
  return code === 0;
}

/** Returns whether all tests passed. The reports are printed one after the other. */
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

const failedKinds = [];
for (const kind of kinds) {
  if (timeoutsMs[kind] === undefined) {
    console.error(`test: '${kind}' is no kind of test; there are quick, cluster and slow.`);
    process.exit(2);
  }
  const folders = values.only === undefined ? defaultFolders : [values.only];
  const files = folders
    .flatMap((folder) => [...filesBelow(folder)])
    .filter((file) => kindOf(file) === kind);
  if (files.length > 0) {
    if (!(await run(kind, files))) failedKinds.push(kind);
  } else if (values.only === undefined) {
    console.error(`test: there is no ${kind} test, so nothing was tested.`);
    failedKinds.push(kind);
  }
}
// The last report may be that of a process in which nothing failed.
if (failedKinds.length > 0) console.error(`test: FAILED: ${failedKinds.join(", ")}. See above.`);
process.exit(failedKinds.length > 0 ? 1 : 0);
