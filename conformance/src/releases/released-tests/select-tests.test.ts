import assert from "node:assert/strict";
import { test } from "node:test";
import { usesOnlyPublicApi } from "./select-tests.ts";

const TEST_FILE = "packages/a/src/a.test.ts";
const publicModules = new Map([
  ["packages/a/src/a.ts", new Map([["start", { specifier: "@naru/a", name: "start" }]])],
]);
const fixtures: Record<string, string> = {
  "packages/a/src/cyclic.fixture.ts": 'import { a } from "./cyclic.fixture.ts";',
  "packages/a/test/internal.ts": 'export { hidden } from "../src/a.ts";',
  "harness/src/internal.ts": 'import { hidden } from "@naru/a/tools";',
};

for (const [statement, isSelected] of [
  ['import { start } from "@naru/a";', true],
  ['import {\n  start as begin,\n  type Hidden,\n} from "./a.ts";', true],
  ['import type { Hidden } from "@naru/a/tools";', true],
  ['import { a } from "./cyclic.fixture.ts";', true],
  ['import { hidden, start } from "./a.ts";', false],
  ['import { start } from "./other.ts";', false],
  ['import * as a from "./a.ts";', false],
  ['import { hidden } from "naru/a/parts";', false],
  ['import { hidden } from "../test/internal.ts";', false],
  ['import { a } from "@naru/harness/internal";', false],
] as const) {
  test(`${isSelected ? "selects" : "leaves out"} ${statement.replaceAll(/\s+/g, " ")}`, () => {
    const read = (file: string): string => (file === TEST_FILE ? statement : fixtures[file]!);

    assert.equal(usesOnlyPublicApi(TEST_FILE, { publicModules, read }), isSelected);
  });
}
