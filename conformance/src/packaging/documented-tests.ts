import * as fs from "node:fs";
import * as path from "node:path";
import { jestCommonJs, nodeTest, type TestRunner, vitest } from "./test-runner.ts";

const root = path.join(import.meta.dirname, "..", "..", "..");
const SERVICE = "billing.cjs";
/** The guide's project in which all test files share one broker. */
const SHARED_BROKER_FILES = ["kafka-setup.mjs", "vitest.config.mjs", "shared.test.mjs"];
const BILLING_ROUNDS = 3;
const runners: Readonly<Record<string, TestRunner>> = {
  "jest.test.js": jestCommonJs,
  "vitest.test.mts": vitest,
  "node.test.mjs": nodeTest,
  "blocking.test.mjs": nodeTest,
  "cluster.test.js": jestCommonJs,
  "cluster-node.test.mjs": nodeTest,
};

/** A test file and the test runner that it is written for. */
export interface TestFile {
  readonly name: string;
  readonly text: string;
  readonly runner: TestRunner;
}

/** Returns the code blocks of the testing pages, keyed by the file name in their first line. */
function guideFiles(): Map<string, string> {
  const pages = ["docs/guides/testing.md", "docs/reference/testing.md"].map((page) =>
    fs.readFileSync(path.join(root, page), "utf8"),
  );
  const blocks = pages.join("").matchAll(/^```js\n\/\/ (\S+)\n(.*?)^```$/gms);
  return new Map(Array.from(blocks, ([, name = "", text = ""]) => [name, text]));
}

/** Writes the guide's service with a delay in its handler, for KafkaJS and for the drop-in. */
export function writeServices(directory: string): void {
  const delay = "await new Promise((resolve) => setTimeout(resolve, 50));";
  const text = guideFiles().get(SERVICE)!.replace("await producer.send", `${delay} $&`);
  fs.writeFileSync(path.join(directory, SERVICE), text);
  fs.writeFileSync(
    path.join(directory, "billing-drop-in.cjs"),
    text.replace('"kafkajs"', '"@naru/kafkajs"'),
  );
}

/** Writes the files of the Testcontainers guide, with its diffs applied. */
export function writeMigratedProject(directory: string): void {
  fs.mkdirSync(directory, { recursive: true });
  writeServices(directory);

  const page = fs.readFileSync(path.join(root, "docs/guides/from-testcontainers.md"), "utf8");
  for (const [, name, diff] of page.matchAll(/^```diff\n \/\/ (\S+)\n(.*?)^```$/gms))
    fs.writeFileSync(path.join(directory, name!), diff!.replaceAll(/^(-.*\n|[+ ])/gm, ""));
}

/** Writes the guide's project with a shared broker, and a second copy of its test file. */
export function writeSharedBrokerProject(directory: string): void {
  fs.mkdirSync(directory, { recursive: true });

  const files = guideFiles();
  for (const name of SHARED_BROKER_FILES)
    fs.writeFileSync(path.join(directory, name), files.get(name)!);
  fs.writeFileSync(path.join(directory, "second.test.mjs"), files.get("shared.test.mjs")!);
}

/** Returns the value that the guide gives to NODE_COMPILE_CACHE. */
export function documentedCompileCache(): string {
  const page = fs.readFileSync(path.join(root, "docs/guides/testing.md"), "utf8");
  return /^NODE_COMPILE_CACHE=(\S+) npx vitest run$/m.exec(page)![1]!;
}

/** Returns the guide's tests. */
export function guideTests(): TestFile[] {
  const tests = [...guideFiles()].filter(
    ([name]) => name !== SERVICE && !SHARED_BROKER_FILES.includes(name),
  );
  return tests.map(([name, text]) => {
    const runner = runners[name];
    if (runner === undefined) throw new Error(`docs/guides/testing.md: no runner for ${name}.`);
    return { name, text, runner };
  });
}

/** Returns a test from `programs/test-runners`, for a case that the documentation omits. */
export function undocumentedTest(name: string): TestFile {
  const text = fs.readFileSync(path.join(root, "conformance/programs/test-runners", name), "utf8");
  const runner = name.endsWith(".mjs") ? vitest : jestCommonJs;
  return { name, text: runner.imports + text, runner };
}

/** Returns the guide's first test file, with its imports. */
export function billingTestAsWritten(): string {
  return guideFiles().get("vitest.test.mts")!;
}

/** Adapts the guide's test to a runner, and repeats it with KafkaJS and with the drop-in. */
export function billingTest(runner: TestRunner): TestFile {
  const example = /^test\(.*?^\}\);$/ms.exec(billingTestAsWritten())!;
  const imports = `import { startTestBroker } from "naru/testing";
import withKafkaJs from "./billing.cjs";
import withDropIn from "./billing-drop-in.cjs";
${runner.imports}`;
  const text = `${runner === jestCommonJs ? toRequire(imports) : imports}
for (const { startBilling } of [withKafkaJs, withDropIn])
  for (let round = 0; round < ${BILLING_ROUNDS}; round += 1) ${example[0]}
`;
  const name = `billing-${runner.name.toLowerCase().replaceAll(/\W+/g, "-")}${runner.suffix}`;
  return { name, text, runner };
}

/** Converts single-line `import` statements to `require` calls. */
export function toRequire(imports: string): string {
  return imports.replaceAll(/^import (?:\* as )?(.+) from (".+");.*$/gm, "const $1 = require($2);");
}
