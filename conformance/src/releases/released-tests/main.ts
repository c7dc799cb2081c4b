// npm run test:released -- [PATH ...] [--list]
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { checkOut, root } from "../../../../tools/releases/checkout.ts";
import { linesOf } from "../../../../tools/tidy/tree.ts";
import { LAST_RELEASE } from "../../../../tools/releases/release-list.ts";
import { checkResults, type TestResult } from "./check-results.ts";
import { EXPECTED_FAILURES } from "./expected-failures.ts";
import { readPublicModules } from "./public-modules.ts";
import { replacePackages } from "./replace-packages.ts";
import { runTestFile } from "./run-test-file.ts";
import { type ReleaseSources, usesOnlyPublicApi } from "./select-tests.ts";

/** These tests inspect the files of their own checkout's build, which is replaced here. */
const BUILD_TESTS = "packages/cli/src/code-cache/";

const { positionals: prefixes, values: flags } = parseArgs({
  allowPositionals: true,
  options: { list: { type: "boolean" } },
});

await main();

async function main(): Promise<void> {
  const files = listReleasedFiles();
  using checkout = checkOut(LAST_RELEASE);
  const publicModules = readPublicModules(checkout.directory);
  const read = (file: string): string =>
    fs.readFileSync(path.join(checkout.directory, file), "utf8");

  const selected = select(files, { publicModules, read });
  const unmatched = prefixes.find((prefix) => !selected.some((file) => file.startsWith(prefix)));

  if (unmatched !== undefined) {
    console.error(`No selected file starts with '${unmatched}'. Run with only --list to see them.`);
    process.exitCode = 2;
  } else if (flags.list) {
    console.log(selected.join("\n"));
  } else {
    replacePackages(checkout.directory, files, publicModules);
    report(await runAll(selected, checkout.directory));
  }
}

function listReleasedFiles(): string[] {
  const args = ["ls-tree", "-r", "--name-only", LAST_RELEASE, "packages"];

  try {
    return linesOf(execFileSync("git", args, { cwd: root, encoding: "utf8" }));
  } catch (cause) {
    throw new Error(`Cannot read release ${LAST_RELEASE}. Run 'git fetch --unshallow'.`, { cause });
  }
}

function isRequested(file: string): boolean {
  return prefixes.length === 0 || prefixes.some((prefix) => file.startsWith(prefix));
}

function select(files: readonly string[], sources: ReleaseSources): string[] {
  const tests = files.filter((file) => file.endsWith(".test.ts") && isRequested(file));
  const publicTests = tests.filter(
    (file) => !file.startsWith(BUILD_TESTS) && usesOnlyPublicApi(file, sources),
  );
  const selected = publicTests.filter((file) => !file.endsWith(".slow.test.ts"));

  console.log(
    `Selected ${selected.length} of ${tests.length} test files of ${LAST_RELEASE}. ` +
      `Left out: ${tests.length - publicTests.length} that use internal code, ` +
      `${publicTests.length - selected.length} slow.`,
  );
  return selected;
}

async function runAll(files: readonly string[], cwd: string): Promise<TestResult[]> {
  process.env["NODE_COMPILE_CACHE"] = path.join(cwd, "node_modules/.cache/compiled");
  process.env["NARU_TEST_SIZE"] = "medium";
  const queue = files.values();
  const all: TestResult[] = [];

  const work = async (): Promise<void> => {
    for (const file of queue) {
      const results = await runTestFile(file, { cwd });
      console.log(`${file}: ${summarize(results)}`);
      all.push(...results);
    }
  };
  await Promise.all(Array.from({ length: os.availableParallelism() }, work));

  return all;
}

function report(results: readonly TestResult[]): void {
  const expected = (EXPECTED_FAILURES[LAST_RELEASE] ?? []).filter(({ file }) => isRequested(file));
  for (const { file, name, corrected } of expected) {
    console.log(`\nExpected to fail: ${file}: "${name}"\n  ${corrected}`);
  }

  const problems = checkResults(results, expected);
  for (const problem of problems) console.log(`\nFAILED: ${problem}`);

  console.log(`\n${summarize(results)}. Unexpected results: ${problems.length}.`);
  if (problems.length > 0) process.exitCode = 1;
}

function summarize(results: readonly TestResult[]): string {
  const passedCount = results.filter(({ error }) => error === undefined).length;
  return `${passedCount} passed, ${results.length - passedCount} failed`;
}
