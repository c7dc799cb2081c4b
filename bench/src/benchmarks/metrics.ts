import { naruCommand } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { untilServing } from "@naru/harness/wire/readiness";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { bundle, naru } from "../brokers/naru.ts";
import { rawLoad } from "../load/raw/raw-load.ts";
import { produceRequests } from "../load/raw/raw-requests.ts";
import { temporaryTopic } from "../load/topics.ts";
import { countCpu } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import { Spread, Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";
import { measurePromClient } from "./prom-client-cost.ts";

const WAIT_MS = 60_000;
const SLICE_COUNT = 60;
const SLICE_REQUESTS = 4_000;
const WARM_UP_REQUESTS = 100_000;
const variants = { off: {}, "off again": {}, on: { "naru.metrics.port": "0" } };

export const metricsBenchmark: Benchmark = {
  name: "metrics",
  about: "the CPU cost of broker metrics per request, and a scrape of 10,000 partitions",
  rounds: 5,
  async run(report, { rounds }) {
    bundle();
    const spreads = new Spreads();
    for (let round = 0; round < rounds; round += 1) await measureRequests(spreads);
    report.line(
      "One 100-byte record per request, acks=1, 4 connections with 5 requests in flight.",
    );
    report.line("Each round starts new brokers and alternates between them in short slices.");
    report.table([
      ["metrics", "CPU-us per request", "% more CPU than the mean of both off"],
      ...Object.keys(variants).map((name) => [
        name,
        ...["us", "%"].map((unit) => spreads.of(name, unit).toString()),
      ]),
    ]);
    await measureScrapes(report);
    await measurePromClient(report);
  },
};

async function measureRequests(spreads: Spreads): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const brokers = [];
  for (const [name, settings] of Object.entries(variants)) {
    const broker = await naru(name, settings).spawn();
    stack.defer(() => broker.kill());
    await until("the broker", WAIT_MS, () =>
      temporaryTopic(broker, { topic: "small", partitions: 1 }),
    );
    await microsecondsPerRequest(broker, WARM_UP_REQUESTS);
    brokers.push({ name, broker, costs: new Spread(), overheadPercent: new Spread() });
  }
  for (let slice = 0; slice < SLICE_COUNT; slice += 1) {
    const costs: number[] = [];
    for (const step of brokers.keys()) {
      const at = (slice + step) % brokers.length;
      costs[at] = await microsecondsPerRequest(brokers[at]!.broker, SLICE_REQUESTS);
    }
    for (const [at, each] of brokers.entries()) {
      each.costs.add(costs[at]!);
      each.overheadPercent.add((200 * costs[at]!) / (costs[0]! + costs[1]!) - 100);
    }
  }
  for (const { name, costs, overheadPercent } of brokers) {
    spreads.of(name, "us").add(costs.median);
    spreads.of(name, "%").add(overheadPercent.median);
  }
}

async function microsecondsPerRequest(broker: MeasuredBroker, count: number): Promise<number> {
  const requests = produceRequests("small", { recordCount: 1, recordBytes: 100 });
  const cpuSeconds = countCpu(broker.pid);
  await rawLoad(broker, requests, { connections: 4, depth: 5, count });
  return (1e6 * cpuSeconds()) / count;
}

async function measureScrapes(report: Report): Promise<void> {
  const [address, metricsPort] = [{ host: "127.0.0.1", port: await freePort() }, await freePort()];
  const flags = [
    `--port=${address.port}`,
    `--metrics-port=${metricsPort}`,
    `--data-dir=${newDirectory("metrics")}`,
  ];
  const env = {
    NODE_OPTIONS: `--import=${import.meta.resolve("../measure/longest-iteration.mjs")}`,
    TURN_TICK_MS: "1",
  };
  const broker = new RunningProcess(naruCommand, ["start", ...flags], { env });
  using stack = new DisposableStack();
  stack.defer(() => broker.signal("SIGKILL"));
  await untilServing(address, broker);
  for (let at = 0; at < 100; at += 1)
    await temporaryTopic(address, { topic: `orders-${at}`, partitions: 100 });
  const takeLongestIteration = async (): Promise<{ wallMs: number; cpuMs: number }> => {
    const next = broker.stdout.split("\n").length - 1;
    broker.signal("SIGUSR2");
    return JSON.parse(await broker.line(next));
  };
  const columns = ["longest iteration, CPU-ms", "the same, wall ms", "whole scrape, CPU-ms", "MB"];
  const spreads = columns.map(() => new Spread());
  for (let left = 20; left > 0; left -= 1) {
    await takeLongestIteration();
    const cpuSeconds = countCpu(broker.pid);
    const { byteLength } = await (
      await fetch(`http://127.0.0.1:${metricsPort}/metrics`)
    ).arrayBuffer();
    const { cpuMs, wallMs } = await takeLongestIteration();
    for (const [at, value] of [cpuMs, wallMs, 1_000 * cpuSeconds(), byteLength / 1e6].entries())
      spreads[at]!.add(value);
  }
  report.line(
    "\n20 scrapes of 10,000 partitions, including the first. Iterations include the broker's periodic tasks.",
  );
  report.table([columns, spreads.map(String)]);
}
