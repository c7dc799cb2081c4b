import { spawn } from "node:child_process";
import { once } from "node:events";
import * as path from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import type { TestEvent, TestPlan, TestRun } from "./test-process.ts";

export type RunResult =
  | {
      readonly status: "passed";
      readonly tests: readonly TestRun[];
      readonly reachedOutsideTests: readonly string[];
    }
  | { readonly status: "failed"; readonly reason: string }
  | { readonly status: "timeout" };

const nodeOptions = [
  "--conditions=@naru/source",
  "--test-force-exit",
  // A mutant can allocate in an endless loop.
  "--max-old-space-size=2048",
  `--import=${new URL("../seed-properties.mjs", import.meta.url).href}`,
];
const compileCache = path.join(import.meta.dirname, "../../node_modules/.cache/naru/compiled");

function namePattern(name: string): string {
  const escaped = name.replaceAll(/\W/g, (character) =>
    character === " " ? " " : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `--test-name-pattern=^${escaped}$`;
}

/** Runs tests in a new process until the first failure. */
export async function runTests(plan: TestPlan): Promise<RunResult> {
  const patterns = Object.keys(plan.limitsMs ?? {}).map(namePattern);
  const script = path.join(import.meta.dirname, "test-process.ts");
  const child = spawn(process.execPath, [...nodeOptions, ...patterns, script], {
    stdio: ["pipe", "ignore", "ignore", "pipe"],
    env: { ...process.env, NODE_COMPILE_CACHE: compileCache, NODE_TEST_CONTEXT: undefined },
  });
  child.stdin!.end(JSON.stringify(plan));

  const tests: TestRun[] = [];
  let result: RunResult | undefined;
  createInterface(child.stdio[3] as Readable).on("line", (line) => {
    const event: TestEvent = JSON.parse(line);
    if (event.type === "ran") tests.push(event);
    else if (event.type === "finished") result = { status: "passed", tests, ...event };
    else if (event.type === "timeout") result = { status: "timeout" };
    else result = { status: "failed", reason: `${event.name}: ${event.error}` };
  });
  const [code, signal] = await once(child, "close");
  return result ?? { status: "failed", reason: `the test process exited with ${code ?? signal}` };
}
