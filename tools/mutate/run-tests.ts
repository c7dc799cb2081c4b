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

export interface RunOptions {
  /** The process is killed if no test finishes for this long. */
  readonly stallMs: number;
  /** Names of the tests to run. Default: all. */
  readonly names?: readonly string[];
}

const nodeOptions = [
  "--conditions=@naru/source",
  "--test-force-exit",
  // A mutant can allocate in an endless loop.
  "--max-old-space-size=2048",
  `--import=${new URL("../seed-properties.mjs", import.meta.url)}`,
];
const compileCache = path.join(import.meta.dirname, "../../node_modules/.cache/naru/compiled");

function namePattern(name: string): string {
  const escaped = name.replaceAll(/\W/g, (character) =>
    character === " " ? " " : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `--test-name-pattern=^${escaped}$`;
}

/** Runs tests in a new process until the first failure. */
export async function runTests(plan: TestPlan, options: RunOptions): Promise<RunResult> {
  const patterns = [...new Set(options.names)].map(namePattern);
  const script = path.join(import.meta.dirname, "test-process.ts");
  const child = spawn(process.execPath, [...nodeOptions, ...patterns, script], {
    stdio: ["pipe", "ignore", "ignore", "pipe"],
    env: { ...process.env, NODE_COMPILE_CACHE: compileCache, NODE_TEST_CONTEXT: undefined },
  });
  child.stdin!.end(JSON.stringify(plan));

  const tests: TestRun[] = [];
  let result: RunResult | undefined;
  const watchdog = setTimeout(() => {
    result ??= { status: "timeout" };
    child.kill("SIGKILL");
  }, options.stallMs);
  createInterface(child.stdio[3] as Readable).on("line", (line) => {
    const event: TestEvent = JSON.parse(line);
    watchdog.refresh();
    if (event.type === "ran") tests.push(event);
    else if (event.type === "finished") result = { status: "passed", tests, ...event };
    else result = { status: "failed", reason: `${event.name}: ${event.error}` };
  });
  const [code, signal] = await once(child, "close");
  clearTimeout(watchdog);
  return result ?? { status: "failed", reason: `the test process exited with ${code ?? signal}` };
}
