import * as fs from "node:fs";
import * as path from "node:path";
import { jestCommonJs, nodeTest, type TestRunner, vitest } from "./test-runner.ts";

const root = path.join(import.meta.dirname, "..", "..", "..");
const runners: Readonly<Record<string, TestRunner>> = {
  "jest.test.js": jestCommonJs,
  "vitest.test.mjs": vitest,
  "node.test.mjs": nodeTest,
  "folder.test.mjs": vitest,
  "fake-timers.test.js": jestCommonJs,
  "cluster.test.js": jestCommonJs,
  "cluster-vitest.test.mjs": vitest,
  "cluster-node.test.mjs": nodeTest,
};

/** A test as a file, with the runner that it is written for. */
export interface TestFile {
  readonly name: string;
  readonly text: string;
  readonly runner: TestRunner;
}

/** The tests of the guide: each block names its file in the first line. */
export function guideTests(): TestFile[] {
  const page = fs.readFileSync(path.join(root, "docs/guides/testing.md"), "utf8");
  return [...page.matchAll(/^```js\n\/\/ (\S+)\n(.*?)^```$/gms)].map(([, name = "", text = ""]) => {
    const runner = runners[name];
    if (runner === undefined) throw new Error(`docs/guides/testing.md: no runner for ${name}.`);
    return { name, text, runner };
  });
}

/** A test of ours in Jest, for what no page shows. */
export function ownTest(name: "client.test.js" | "compacted.test.js"): TestFile {
  const text = fs.readFileSync(path.join(root, "conformance/programs/test-runners", name), "utf8");
  return { name, text, runner: jestCommonJs };
}

/** The README's example inside tests: in memory, on a folder, and with fake timers. */
export function readmeTest(runner: TestRunner): TestFile {
  const readme = fs.readFileSync(path.join(root, "README.md"), "utf8");
  const example = /^```ts\n((?:import [^\n]*\n)+)\n(.*?)^```$/ms.exec(readme);
  if (example === null) throw new Error("README.md: found no example with imports.");
  const [, imports = "", body = ""] = example;
  const [opening = "", closing = ""] = body.split(/(?=await kafka\.close)/);
  const allImports = `${imports}import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
${runner.imports}
`;
  const isCommonJs = runner === jestCommonJs;
  const text = `${isCommonJs ? toRequire(allImports) : allImports}
async function example(options, holdTimers = () => {}) {
${opening.replace("{ memory: true }", "options")}
  holdTimers();
  const sent = await kafka.producer().send({ topic: "greetings", value: "again" });
  assert.equal(sent.offset, 1);
  await (await startBroker({ memory: true })).close();
  ${closing}
  ${runner.realTimers};
}

test("in memory", () => example({ memory: true }));
test("on a folder", async () => {
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), "naru-readme-"));
  await example({ dataDir });
  fs.rmSync(dataDir, { recursive: true });
});
test("with fake timers", () => example({ memory: true }, () => ${runner.fakeTimers}));
`;
  const name = `readme-${runner.name.toLowerCase().replaceAll(/\W+/g, "-")}${runner.ending}`;
  return { name, text, runner };
}

/** Converts single-line `import` statements to `require` calls. */
export function toRequire(imports: string): string {
  return imports.replaceAll(/^import (?:\* as )?(.+) from (".+");.*$/gm, "const $1 = require($2);");
}
