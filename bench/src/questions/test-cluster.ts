import * as path from "node:path";
import { repository } from "../../../conformance/src/naru/broker.ts";
import { output } from "../../../conformance/src/runner/processes.ts";
import { Spreads } from "../measure/spread.ts";
import type { Question } from "../question.ts";

const program = path.join(import.meta.dirname, "..", "load", "test-clusters.ts");

export const testClusterQuestion: Question = {
  name: "test-cluster",
  about:
    "milliseconds from startCluster() to the first record on three replicas, and the process's memory",
  async ask(report, { rounds }) {
    // The program runs on the compiled packages, as a user's test does.
    await output(path.join(repository, "node_modules/.bin/tsc"), ["-b", "tsconfig.build.json"], {
      cwd: repository,
    });
    const spreads = new Spreads();
    for (let round = 0; round < rounds; round += 1) {
      const { megabytes, timesMs } = JSON.parse(await output(process.execPath, [program])) as {
        megabytes: number;
        timesMs: number[];
      };
      spreads.of("MB").add(megabytes);
      for (const [index, ms] of timesMs.entries())
        spreads.of(index === 0 ? "the first, ms" : "later, ms").add(ms);
    }
    const columns = ["the first, ms", "later, ms", "MB"];
    report.table([columns, columns.map((column) => spreads.of(column).toString())]);
  },
};
