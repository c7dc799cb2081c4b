import { spawnSync } from "node:child_process";
import * as path from "node:path";
import type { Benchmark } from "../benchmark.ts";

/** Wraps a standalone script that measures one component of Naru. */
function scriptBenchmark(name: string, about: string): Benchmark {
  return {
    name,
    about,
    async run(report) {
      const script = path.join(import.meta.dirname, "..", `${name}.ts`);
      const words = [...process.execArgv, script];
      const { stdout, stderr, status } = spawnSync(process.execPath, words, { encoding: "utf8" });
      if (status !== 0) throw new Error(`${name}: exit code ${status}, expected 0.\n${stderr}`);
      report.line(stdout.trimEnd());
    },
  };
}

export const networkEchoBenchmark = scriptBenchmark(
  "network-echo",
  "Per-request cost of the broker's network layer",
);
export const logAppendBenchmark = scriptBenchmark(
  "log-append",
  "Append throughput of one log, without network or fsync",
);
