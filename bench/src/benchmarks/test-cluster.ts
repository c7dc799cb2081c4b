import { output } from "@naru/harness/processes";
import { bundleProgram } from "../load/bundle-program.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

export const testClusterBenchmark: Benchmark = {
  name: "test-cluster",
  about: "Time from startCluster() to the first replicated record, and process memory",
  async run(report, { rounds }) {
    const program = await bundleProgram("test-cluster");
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
