import { output } from "@naru/harness/processes";
import { apacheKafka, present, startAll } from "../brokers/contestants.ts";
import { compiled } from "../load/compiled.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const columns = ["first test, ms", "later tests, ms"] as const;

/** Measures the README's test. Apache Kafka is already running, with no initial rebalance delay. */
export const consumerTestBenchmark: Benchmark = {
  name: "consumer-test",
  about: "Duration of one test of a KafkaJS consumer, including setup and teardown",
  async run(report, { rounds }) {
    const program = await compiled("consumer-test");
    const rows: string[][] = [];
    const measure = async (name: string, args: readonly string[]): Promise<void> => {
      const spreads = new Spreads();
      for (let round = 0; round < rounds; round += 1) {
        const timesMs: number[] = JSON.parse(await output(process.execPath, [program, ...args]));
        for (const [index, ms] of timesMs.entries())
          spreads.of(columns[index === 0 ? 0 : 1]).add(ms);
      }
      for (const column of columns) report.record(column, name, spreads.of(column));
      rows.push([name, ...columns.map((column) => spreads.of(column).toString())]);
    };
    await measure("startTestBroker, a new broker for each test", ["20"]);
    const others = await present(report, [apacheKafka]);
    const settings = { "group.initial.rebalance.delay.ms": "0" };
    for (const { contestant, broker } of await startAll(others, settings)) {
      await measure(`${contestant.name}, already running`, ["2", broker.bootstrap]);
      await measure("The same, with maxWaitTimeInMs: 20", ["20", broker.bootstrap, "20"]);
      await broker.stop();
    }
    report.table([["", ...columns], ...rows]);
  },
};
