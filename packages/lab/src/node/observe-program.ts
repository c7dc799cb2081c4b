import { spawn } from "node:child_process";
import type { Clock } from "@naru/runtime";
import { waitUntil } from "../cluster/wait-until.ts";
import type { HeapRun } from "../heap/heap-lines.ts";
import type { Heap } from "../heap/heaps.ts";
import { GcLog } from "./gc-log.ts";

/** Time for a consumer to commit and to leave its group after SIGTERM. */
const STOP_LIMIT_MS = 10_000;
const STDERR_CHARACTERS_MAX = 16_384;

export interface Observation {
  readonly heap: Heap;
  readonly runMs: number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Runs a Node.js program with a heap configuration for up to `runMs`. Rejects if it fails. */
export async function observeProgram(
  [command = "", ...args]: readonly string[],
  { heap, runMs, clock, signal }: Observation,
): Promise<HeapRun> {
  using log = new GcLog();
  const NODE_OPTIONS = `${process.env["NODE_OPTIONS"] ?? ""} ${log.options(heap)}`;
  // Uses a new process group, so that children (of `npm start`, for example) are stopped too.
  const child = spawn(command, args, {
    env: { ...process.env, NODE_OPTIONS },
    stdio: ["ignore", "ignore", "pipe"],
    detached: true,
  });

  const state = { stderr: "", isClosed: false };
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    state.stderr = (state.stderr + text).slice(-STDERR_CHARACTERS_MAX);
  });
  child.on("error", ({ message }) => (state.stderr = message));
  child.on("close", () => (state.isClosed = true));

  const closesWithin = (limitMs: number, until = new AbortController().signal): Promise<boolean> =>
    waitUntil(() => state.isClosed, { clock, signal: until, limitMs, everyMs: 20 });
  const fromMs = clock.monotonicMs();
  try {
    if ((await closesWithin(runMs, signal)) && child.exitCode !== 0) {
      const lines = state.stderr.trim().split("\n");
      const errorLine = lines.find((line) => /^(FATAL|\w*Error)/.test(line)) ?? lines.at(-1);
      throw new Error(
        `the program ended with ${child.signalCode ?? `exit code ${child.exitCode}`}. ${errorLine}`,
      );
    }

    const memoryBytes = log.memoryBytes();
    if (memoryBytes === undefined) {
      throw new Error(
        "the program reported nothing. It must run on Node.js, and must not block the event loop.",
      );
    }
    return { pausesMs: log.pausesMs(), elapsedMs: clock.monotonicMs() - fromMs, memoryBytes };
  } finally {
    for (const exitSignal of ["SIGTERM", "SIGKILL"] as const) {
      if (state.isClosed) break;
      try {
        process.kill(-child.pid!, exitSignal);
      } catch {
        // Windows has no process groups, or the group has just exited.
        child.kill(exitSignal);
      }
      await closesWithin(STOP_LIMIT_MS);
    }
  }
}
