/**
 * Runs suites in parallel. A job is a child process that runs its assigned suites one at a time. A
 * suite's output is printed in one piece when the suite finishes.
 */
import { type ChildProcess, fork } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { newDirectory } from "@naru/harness/temp-directories";
import type { Tally } from "./runner.ts";
import type { Suite } from "./suite.ts";

/** A process packs the packages only once, so this job runs every suite that needs them. */
const PACKING_JOB = 0;

interface JobsOptions {
  readonly jobCount: number;
  /** The file and arguments of a program that calls `serveAsJob`. */
  readonly program: readonly [file: string, ...args: string[]];
}

/** Runs the suites, and returns the tally of each by its name. */
export async function runInJobs(
  suites: readonly Pick<Suite, "name" | "buildsPackages" | "runsAlone">[],
  { jobCount, program }: JobsOptions,
): Promise<Map<string, Tally>> {
  const exclusiveSuites = suites.filter(({ runsAlone }) => runsAlone === true);
  const concurrentSuites = suites.filter((suite) => !exclusiveSuites.includes(suite));
  const packingSuites = concurrentSuites.filter(({ buildsPackages }) => buildsPackages === true);
  const others = concurrentSuites.filter((suite) => !packingSuites.includes(suite));
  const tallies = new Map<string, Tally>();
  const jobs = new Map<number, Job>();
  const work = async (index: number, workerQueue: typeof packingSuites): Promise<void> => {
    for (;;) {
      const suite = workerQueue.shift() ?? others.shift();
      if (suite === undefined) break;
      if (jobs.get(index)?.isRunning !== true) jobs.set(index, new Job(program));
      tallies.set(suite.name, await jobs.get(index)!.run(suite.name));
    }
  };

  await Promise.all([
    work(PACKING_JOB, packingSuites),
    ...Array.from({ length: jobCount - 1 }, async (_, index) => {
      await work(index + 1, []);
      jobs.get(index + 1)?.end();
    }),
  ]);
  await work(PACKING_JOB, exclusiveSuites);
  jobs.get(PACKING_JOB)?.end();
  return tallies;
}

/** Runs the suites that the parent process sends. Resolves when the parent disconnects. */
export function serveAsJob(run: (name: string) => Promise<Tally>): Promise<void> {
  process.on("message", (name: string) => void run(name).then((tally) => process.send?.(tally)));
  return new Promise((resolve) => {
    process.once("disconnect", resolve);
  });
}

class Job {
  isRunning = true;
  readonly #outputFile = path.join(newDirectory("job"), "output.txt");
  readonly #child: ChildProcess;

  constructor([file, ...args]: JobsOptions["program"]) {
    const output = fs.openSync(this.#outputFile, "a");
    this.#child = fork(file, args, { stdio: ["ignore", output, output, "ipc"] });
    this.#child.once("exit", () => (this.isRunning = false));
    fs.closeSync(output);
  }

  async run(name: string): Promise<Tally> {
    const startMs = performance.now();
    const { promise, resolve } = Promise.withResolvers<Tally>();
    const onExit = (code: number | null, signal: string | null): void => {
      const failures = [`${name}: its process ended with ${code ?? signal}`];
      resolve({
        passed: 0,
        failed: 1,
        skipped: 0,
        durationMs: performance.now() - startMs,
        failures,
      });
    };
    // Ignore send errors. They mean that the process is exiting, which `onExit` handles.
    this.#child
      .once("message", resolve)
      .once("exit", onExit)
      .send(name, () => {});
    const tally = await promise;
    this.#child.off("exit", onExit);
    process.stdout.write(fs.readFileSync(this.#outputFile));
    fs.truncateSync(this.#outputFile);
    return tally;
  }

  end(): void {
    if (this.#child.connected) this.#child.disconnect();
  }
}
