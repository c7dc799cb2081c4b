import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, textRecord } from "@naru/harness/wire/topic";
import { naruOnDisk } from "../brokers/available-brokers.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { untilServing } from "../load/serving.ts";
import { cpuSecondsOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const LOGS = 32;
/** Batches per log. Each is 256 KB. */
const BATCHES = 256;
const THREADS = ["1", "2"];

export const recoveryBenchmark: Benchmark = {
  name: "recovery",
  about: "Time from restart after kill -9 to the first record, with 32 cached logs of 64 MB",
  async run(report, { rounds }) {
    report.line(naruOnDisk.version);
    const first = await naruOnDisk.spawn();
    await fill(first);
    await first.kill();
    const spreads = new Spreads();
    // Round 0 is discarded, because it also syncs the data that `fill` wrote.
    for (let round = 0; round <= rounds; round += 1) {
      for (const threads of round % 2 === 0 ? THREADS : THREADS.toReversed()) {
        const startMs = performance.now();
        const settings = { "num.recovery.threads.per.data.dir": threads };
        const broker = await naruOnDisk.spawn({ directory: first.directory, settings });
        await untilServing(broker);
        if (round > 0) {
          spreads.of(threads, "s").add((performance.now() - startMs) / 1000);
          spreads.of(threads, "CPU-s").add(cpuSecondsOf(broker.pid));
        }
        await broker.kill();
      }
    }
    const columns = ["s", "CPU-s"];
    const rows = THREADS.map((threads) => [
      threads,
      ...columns.map((column) => spreads.of(threads, column).toString()),
    ]);
    report.table([["num.recovery.threads.per.data.dir", ...columns], ...rows]);
  },
};

async function fill(broker: MeasuredBroker): Promise<void> {
  await untilServing(broker);
  using connection = await WireConnection.open(broker);
  await createTopic(connection, "large", { partitions: LOGS });
  const batch = batchOf(Array.from({ length: 256 }, () => textRecord(null, "x".repeat(1015))));
  for (let count = 0; count < LOGS * BATCHES; count += 1) {
    const appended = await produce(connection, { topic: "large", partition: count % LOGS }, batch, {
      acks: 1,
    });
    if (appended?.error !== "NONE") throw new Error(`produce: ${appended?.error}, expected NONE.`);
  }
}
