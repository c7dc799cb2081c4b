import { output } from "@naru/harness/processes";
import { apacheKafka, availableBrokers, startAll } from "../brokers/available-brokers.ts";
import { bundle } from "../brokers/naru.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { CONTROL } from "../measure/report.ts";
import { percentile, Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";
import { interleave } from "../table/table-config.ts";

const columns = ["first test, ms", "later tests, ms"] as const;

/** Measures the testing guide's first test. Apache Kafka is already running. */
export const consumerTestBenchmark: Benchmark = {
  name: "consumer-test",
  about: "Duration of one test of a KafkaJS consumer, including setup and teardown",
  async run(report, { rounds }) {
    bundle();
    const program = await bundleProgram("consumer-test");
    // Fills the code cache, as the first file of a test suite does.
    await output(process.execPath, [program, "1"]);

    const argsByName = new Map([
      ["startTestBroker, a new broker for each test", ["20"]],
      [CONTROL, ["20"]],
    ]);
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    const running = await startAll(await availableBrokers(report, [apacheKafka]), settings);
    for (const { contestant, broker } of running) {
      argsByName.set(`${contestant.name}, already running`, ["2", broker.bootstrap]);
      argsByName.set("The same, with maxWaitTimeInMs: 20", ["20", broker.bootstrap, "20"]);
      // Creates the offsets topic and warms up the broker.
      await output(process.execPath, [program, "40", broker.bootstrap, "20"]);
    }

    const spreads = new Spreads();
    for (const [name, args] of interleave([...argsByName], rounds)) {
      const text = await output(process.execPath, [program, ...args]);
      const [firstMs, ...laterMs] = JSON.parse(text) as [number, ...number[]];
      spreads.of(name, columns[0]).add(firstMs);
      spreads.of(name, columns[1]).add(percentile(laterMs, 0.5));
    }
    for (const { broker } of running) await broker.stop();

    const rows: string[][] = [];
    for (const name of argsByName.keys()) {
      for (const column of columns) report.record(column, name, spreads.of(name, column));
      rows.push([name, ...columns.map((column) => spreads.of(name, column).toString())]);
    }
    report.table([["", ...columns], ...rows]);
  },
};
