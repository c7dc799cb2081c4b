import { catchUpMs } from "../../../simulator/src/catch-up.ts";
import type { Benchmark } from "../benchmark.ts";

export const fetchersBenchmark: Benchmark = {
  name: "fetchers",
  about: "Simulated time for a follower to replicate 64 partitions of 10 MB over a 20 ms link",
  async run(report) {
    report.line(
      "A connection has 256 KB in flight. The time is simulated, so one round is enough.",
    );
    const rows = [["num.replica.fetchers", "s"]];
    for (const fetchers of [1, 2]) {
      const ms = await catchUpMs({ fetchers, partitions: 64, partitionBytes: 10 * 2 ** 20 });
      rows.push([String(fetchers), (ms / 1000).toFixed(1)]);
    }
    report.table(rows);
  },
};
