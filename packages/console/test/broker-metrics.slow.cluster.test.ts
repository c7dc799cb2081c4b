import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { startConsole } from "@naru/console";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { metricsUrlOf } from "../src/broker-scraper.ts";

after(removeAllDirectories);

test(
  "the console shows request rates, latency and disk use of a broker that exposes metrics",
  slow,
  async () => {
    await using broker = await startBroker({
      dataDir: newDirectory("console"),
      config: { "naru.metrics.port": 0 },
    });
    await using kafka = new Kafka(broker.clientOptions());
    await using running = await startConsole(kafka, { listen: "localhost:0" });
    const producer = kafka.producer();
    const { requests, diskUsedFraction, syncP99Ms } = await until("a rate", 60_000, async () => {
      await producer.send({ topic: "orders", value: "order" });
      const found = await new ConsoleClient(running.url).query("brokerMetrics", { name: "1" });
      return found?.bytesInPerSecond ? found : undefined;
    });
    const produce = requests.find(({ request }) => request === "Produce")!;
    for (const value of [produce.perSecond, produce.p99Ms, diskUsedFraction, syncP99Ms])
      assert.ok(value! > 0);
  },
);

test("a broker without metrics is not an error", async () => {
  await using broker = await startBroker();
  await using running = await startConsole(broker.clientOptions(), { listen: "localhost:0" });
  const page = new ConsoleClient(running.url);
  await until("the broker", 60_000, async () => (await page.query("brokers", {}))[0]);
  assert.equal(await page.query("brokerMetrics", { name: "1" }), null);
});

test("metrics are scraped from a remote broker's advertised host, never from its metrics bind address", () => {
  assert.equal(metricsUrlOf("b1", { host: "other", port: 1 }), "http://b1:1/metrics");
  assert.throws(() => metricsUrlOf("b1", { host: "127.0.0.1", port: 1 }), /--metrics-host/);
});
