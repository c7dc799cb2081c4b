import assert from "node:assert/strict";
import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";

const fileNames = { quick: "sample.test.ts", slow: "sample.slow.test.ts" };
const failures = {
  "a thrown error": `throw new Error("injected");`,
  "an unhandled rejection": `Promise.reject(new Error("injected"));`,
  "an uncaught exception": `setImmediate(() => { throw new Error("injected"); });`,
};

/** Runs test.mjs on one test, which executes `statement` between two awaits. */
function runSample(kind: keyof typeof fileNames, statement: string): SpawnSyncReturns<string> {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-untracked-"));
  const source = `import { test } from "node:test";
    import { setImmediate as tick } from "node:timers/promises";
    test("sample", async () => { await tick(); ${statement} await tick(); });`;
  fs.writeFileSync(path.join(directory, fileNames[kind]), source);

  const args = [path.join(import.meta.dirname, "test.mjs"), kind, "--only", directory];
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined, NARU_TRACK_PROMISES: undefined };
  const result = spawnSync(process.execPath, args, { env, encoding: "utf8" });

  fs.rmSync(directory, { recursive: true });
  return result;
}

for (const kind of ["quick", "slow"] as const) {
  const skip = process.versions.node.startsWith("22.");
  test(`the promises of a ${kind} test have no async ids`, { skip }, () => {
    const statement = `console.log("keys: " + Reflect.ownKeys(Promise.resolve()).length);`;
    const { status, stdout, stderr } = runSample(kind, statement);

    assert.equal(status, 0, stdout + stderr);
    assert.match(stdout, /keys: 0/);
  });

  for (const [name, statement] of Object.entries(failures)) {
    test(`${name} in a ${kind} test fails the run, and prints its stack`, () => {
      const { status, stdout, stderr } = runSample(kind, statement);

      assert.equal(status, 1);
      assert.match(stdout + stderr, /Error: injected\n.*at .*sample\./);
    });
  }
}
