// Uses a module that is instrumented by hand, so that the test does not need Stryker.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import type { Mutant } from "./mutant.ts";
import { MutationRun } from "./mutation-run.ts";

const instrumented = `
  const stryker = globalThis.__stryker__;
  function isActive(id) {
    const { perTest, static: outside } = stryker.mutantCoverage;
    (perTest[stryker.currentTestId] ?? outside)[id] = 1;
    return stryker.activeMutant === id;
  }
  export const ZERO = isActive("constant") ? 1 : 0;
  export function add(a, b) {
    while (isActive("loop"));
    if (isActive("crash")) process.exit(0);
    if (isActive("pending")) return new Promise(() => {});
    if (isActive("swapped")) return b + a;
    return isActive("minus") ? a - b : a + b;
  }
  export const unused = () => isActive("unused");`;

function start(t: TestContext, assertions: readonly string[]): Promise<MutationRun> {
  const directory = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "naru-mutate-")));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const source = path.join(directory, "add.mts");
  fs.writeFileSync(source, "");
  const files = assertions.map((assertion, index) => {
    const file = path.join(directory, `${index}.test.mjs`);
    const text = `
      import assert from "node:assert/strict";
      import { describe, test } from "node:test";
      import { add, ZERO } from "./add.mts";
      describe("add", () => {
        test("case [${index}] (a + b)", async () => assert.equal(${assertion}));
      });`;
    fs.writeFileSync(file, text);
    return file;
  });
  const ids = Array.from(instrumented.matchAll(/isActive\("(\w+)"\)/g), ([, id]) => id!);
  const code = {
    sources: { [pathToFileURL(source).href]: instrumented },
    switches: new Map(ids.map((id) => [id, id])),
  };
  return MutationRun.start(code, files, 2);
}

test("each mutant is reported as killed, timeout, survived or unreached by the tests that cover it", async (t) => {
  // Only the slowest of the files that call `add` can tell a sum from a difference.
  const slowly = "Array.from({ length: 2e6 }, () => 1).length / 2e6";
  const weak = Array<string>(4).fill("await add(1, 0), 1");
  const run = await start(t, [...weak, `await add(1, ${slowly}), 2`, "ZERO, 0"]);
  const expected = {
    minus: "killed",
    constant: "killed",
    crash: "killed",
    pending: "timeout",
    loop: "timeout",
    swapped: "survived",
    unused: "unreached",
  };
  for (const [id, verdict] of Object.entries(expected))
    assert.equal((await run.test({ id, file: "add.mts" } as Mutant)).verdict, verdict, id);
});

test("a mutation run fails if the tests fail on the unmutated code", async (t) => {
  await assert.rejects(start(t, ["add(1, 1), 3"]), /fail without a mutant: case \[0\]/);
});
