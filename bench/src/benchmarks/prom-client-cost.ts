import { Counter, Gauge, Registry, Summary } from "prom-client";
import type { Report } from "../measure/report.ts";
import { Spread } from "../measure/spread.ts";

const REQUEST_COUNT = 100_000;

/** Measures what the broker's request and partition metrics would cost with prom-client. */
export async function measurePromClient(report: Report): Promise<void> {
  const registry = new Registry();
  const define = (name: string, ...labelNames: string[]) => ({
    name,
    help: name,
    labelNames,
    registers: [registry],
  });
  const counters = ["requests", "appends", "records", "bytes"].map((name) =>
    new Counter(define(name, "key")).labels("a"),
  );
  const times = ["total", "local", "remote"].map((name) =>
    new Summary(define(name, "key")).labels("a"),
  );
  for (let at = 0; at < 7; at += 1) {
    const gauge = new Gauge(define(`gauge_${at}`, "topic", "partition"));
    for (let partition = 0; partition < 10_000; partition += 1)
      gauge.set({ topic: "orders", partition }, at);
  }
  const [request, scrape] = [new Spread(), new Spread()];
  for (let round = 0; round < 5; round += 1) {
    const start = cpuMicroseconds();
    for (let at = 0; at < REQUEST_COUNT; at += 1) {
      for (const counter of counters) counter.inc();
      for (const time of times) time.observe(Math.random());
    }
    const recorded = cpuMicroseconds();
    await registry.metrics();
    request.add((recorded - start) / REQUEST_COUNT);
    scrape.add((cpuMicroseconds() - recorded) / 1_000);
  }
  report.line("\nThe same series in prom-client, without a broker");
  report.table([
    ["CPU-us per request", "scrape in one iteration, CPU-ms"],
    [request, scrape].map(String),
  ]);
}

function cpuMicroseconds(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
