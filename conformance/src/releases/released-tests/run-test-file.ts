import * as path from "node:path";
import { run } from "node:test";
import type { TestEvent } from "node:test/reporters";
import type { TestResult } from "./check-results.ts";

const TEST_TIMEOUT_MS = 180_000;

/** Runs a test file in its own process. Skipped tests have no result. */
export async function runTestFile(file: string, { cwd }: { cwd: string }): Promise<TestResult[]> {
  const events: AsyncIterable<TestEvent> = run({
    cwd,
    files: [file],
    timeout: TEST_TIMEOUT_MS,
    execArgv: [
      "--conditions=@naru/source",
      `--import=${path.join(cwd, "tools/seed-properties.mjs")}`,
      `--import=${path.join(cwd, "tools/exit-after-tests.mjs")}`,
    ],
  });
  const results: TestResult[] = [];
  let stderr = "";

  // Node.js reports a file that crashes, or that has no tests, as a test with the file's name.
  for await (const { type, data } of events) {
    if (type === "test:stderr") {
      stderr += data.message;
    } else if (type === "test:pass" && data.skip === undefined && data.details.type !== "suite") {
      const error = data.name === file ? "The file has no tests." : undefined;
      results.push({ file, name: data.name, error });
    } else if (type === "test:fail" && !isFromSubtest(data.details.error)) {
      const error = String(data.details.error.cause) + (data.name === file ? `\n${stderr}` : "");
      results.push({ file, name: data.name, error });
    }
  }

  return results;
}

function isFromSubtest(error: Error): boolean {
  return "failureType" in error && error.failureType === "subtestsFailed";
}
