import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { startBroker, type Broker } from "@naru/broker";
import { newDirectory } from "@naru/harness/temp-directories";
import { untilAcknowledged } from "../load/serving.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const BROKERS = 50;

export const inProcessBenchmark: Benchmark = {
  name: "in-process",
  about: "Time of startBroker() in a test, and memory after many starts",
  async run(report, { rounds }) {
    const spreads = new Spreads();
    const kinds = ["memory", "folder"] as const;
    for (let round = 0; round <= rounds; round += 1) {
      for (const kind of kinds) {
        for (let count = 0; count < BROKERS; count += 1) {
          const startMs = performance.now();
          const broker = await startBroker(
            kind === "memory" ? {} : { dataDir: newDirectory("in") },
          );
          const startedMs = performance.now();
          await untilAcknowledged(addressOf(broker), "first");
          const acknowledgedMs = performance.now();
          await broker.close();
          const closedMs = performance.now();
          const isFirst = round === 0 && count === 0;
          const phase = isFirst ? "the first" : "later";
          if (round === 0 && !isFirst) continue;
          spreads.of(kind, phase, "start").add(startedMs - startMs);
          spreads.of(kind, phase, "first record").add(acknowledgedMs - startMs);
          spreads.of(kind, phase, "close").add(closedMs - acknowledgedMs);
        }
        collectGarbage();
        const { rss, heapUsed } = process.memoryUsage();
        report.line(
          `after ${(round + 1) * BROKERS} in ${kind}: RSS ${(rss / 2 ** 20).toFixed(0)} MB, heap ${(heapUsed / 2 ** 20).toFixed(1)} MB`,
        );
      }
    }
    const columns = ["start", "first record", "close"];
    const phases = ["the first", "later"];
    report.table([
      ["ms", "", ...columns],
      ...kinds.flatMap((kind) =>
        phases.map((phase) => [
          kind,
          phase,
          ...columns.map((column) => spreads.of(kind, phase, column).toString()),
        ]),
      ),
    ]);
  },
};

/** Forces a garbage collection, so that only live memory is measured. */
function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
}

function addressOf(broker: Broker): { host: string; port: number } {
  const { host, port } = broker.endpoints[0]!;
  return { host, port };
}
