// Tests the parts of an installed `naru` package that depend on the runtime or operating system:
// files, locks, sockets, TLS, codecs, threads, SQLite and child processes.
//
//   RUNTIME smoke/main.mjs PORT      PORT is the first of 4 free ports
//
// Plain JavaScript without a test runner, so that Node.js, Bun and Deno run the same files.
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { setTimeout } from "node:timers/promises";
import { Child } from "./child.mjs";
import { commandChecks } from "./command-checks.mjs";
import { libraryChecks } from "./library-checks.mjs";

/** Long enough for an emulated processor on a busy machine. */
const CHECK_LIMIT_MS = 240_000;

async function runCheck(check) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru smoke é 나루-"));
  const resources = [];
  const use = (resource) => {
    resources.unshift(resource);
    return resource;
  };
  const run = (script, args = [], input = "") =>
    use(new Child([path.resolve(script), ...args], { cwd: directory, input }));
  const naru = (line, input) =>
    run("node_modules/naru/packages/cli/bin/naru.mjs", line.split(" "), input);

  const port = Number(process.argv[2]);
  try {
    await Promise.race([
      check({ directory, port, timeoutMs: CHECK_LIMIT_MS, use, run, naru }),
      setTimeout(CHECK_LIMIT_MS).then(() => Promise.reject(new Error("The check timed out."))),
    ]);
  } finally {
    for (const resource of resources) await resource.close();
    await fs.promises.rm(directory, { recursive: true, maxRetries: 10 });
  }
}

const failures = [];
for (const [name, check] of Object.entries({ ...libraryChecks, ...commandChecks })) {
  try {
    await runCheck(check);
    console.log(`passed ${name}`);
  } catch (error) {
    failures.push(`FAILED ${name}\n${error.stack}`);
  }
}
console.log(failures.join("\n") || "The smoke test passed.");
process.exit(failures.length === 0 ? 0 : 1);
