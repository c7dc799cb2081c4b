import { Kafka } from "@naru/client";
import { naruCommand } from "@naru/harness/brokers/naru";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import { until } from "@naru/harness/waiting";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { bundle } from "../brokers/naru.ts";
import { spawnBroker } from "../brokers/spawned-broker.ts";
import { cpuSecondsOf, memoryOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const MEGABYTES = 200;
const columns = ["MB/s", "MB/CPU-second", "memory, MB"];

export const consoleCostBenchmark: Benchmark = {
  name: "console-cost",
  about: "Overhead of --console under produce load while no page is open",
  async run(report, { rounds }) {
    bundle();
    const port = await freePort();
    const brokers = Object.entries({
      "naru start": await start([]),
      "naru start --console": await start([`--console-port=${port}`]),
    });
    await until("the console", 60_000, () => fetch(`http://localhost:${port}/burrow/admin`));
    const figures = new Spreads();
    for (let round = 0; round <= rounds; round += 1) {
      for (const [name, broker] of round % 2 === 0 ? brokers : brokers.toReversed()) {
        const found = await produce(broker, `round-${round}`);
        if (round > 0)
          for (const [index, column] of columns.entries())
            figures.of(name, column).add(found[index]!);
      }
    }
    report.table([
      ["", ...columns],
      ...brokers.map(([name]) => [
        name,
        ...columns.map((column) => figures.of(name, column).toString()),
      ]),
    ]);
    for (const [, broker] of brokers) await broker.stop();
  },
};

/** Starts a broker that acknowledges from the page cache, since fsync would hide the overhead. */
async function start(flags: readonly string[]): Promise<MeasuredBroker> {
  const [directory, port] = [newDirectory("bench-naru"), await freePort()];
  const words = [
    "start",
    `--data-dir=${directory}/data`,
    `--port=${port}`,
    "--set=naru.acks.all.flush=page-cache",
    "--set=log.segment.delete.delay.ms=0",
  ];
  return spawnBroker([naruCommand, ...words, ...flags], {
    port,
    directory,
    env: { XDG_STATE_HOME: directory },
  });
}

async function produce({ bootstrap, pid }: MeasuredBroker, topic: string): Promise<number[]> {
  await using kafka = new Kafka({ bootstrapServers: bootstrap });
  await kafka.admin().createTopic({ name: topic, numPartitions: 6 });
  const record = { topic, value: Buffer.alloc(1_024) };
  const [beganMs, cpuSeconds] = [performance.now(), cpuSecondsOf(pid)];
  await kafka.producer().sendAll(Array.from({ length: MEGABYTES * 1_024 }, () => record));
  const found = [
    (1_000 * MEGABYTES) / (performance.now() - beganMs),
    MEGABYTES / (cpuSecondsOf(pid) - cpuSeconds),
    memoryOf(pid).nowMb,
  ];
  await kafka.admin().deleteTopic(topic);
  return found;
}
