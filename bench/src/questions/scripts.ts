import { spawnSync } from "node:child_process";
import * as path from "node:path";
import type { Question } from "../question.ts";

/** Wraps a standalone script that measures one component of Naru. */
function scriptQuestion(name: string, about: string): Question {
  return {
    name,
    about,
    async ask(report) {
      const script = path.join(import.meta.dirname, "..", `${name}.ts`);
      const words = [...process.execArgv, script];
      const { stdout, stderr, status } = spawnSync(process.execPath, words, { encoding: "utf8" });
      if (status !== 0) throw new Error(`${name}: exit code ${status}, expected 0.\n${stderr}`);
      report.line(stdout.trimEnd());
    },
  };
}

export const networkEchoQuestion = scriptQuestion(
  "network-echo",
  "Per-request cost of the broker's network layer",
);
export const logAppendQuestion = scriptQuestion(
  "log-append",
  "Append throughput of one log, without network or fsync",
);
