import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { launchChromium } from "@naru/harness/console/chromium";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { createManyTopics, writeVisits } from "@naru/harness/console/sample-data";
import { serve } from "@naru/harness/http-process";
import { naruCommand, startNaruInMemory } from "@naru/harness/brokers/naru";
import { bundle } from "../brokers/naru.ts";
import { cpuSecondsOf } from "../measure/process-usage.ts";
import { Spread } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const RECORDS = 500_000;
const searches = [
  ["text", "seoul"],
  ["cel", 'record.value.city == "Seoul"'],
] as const;

/**
 * Runs in the page. Resolves to the time of the frame after the first table row appears, and the kB
 * transferred until then.
 */
const UNTIL_DRAWN = `window.drawn = new Promise((resolve) => {
  const bytes = () => performance.getEntries().reduce((sum, e) => sum + (e.transferSize ?? 0), 0);
  const done = () => resolve([performance.now(), bytes() / 1000]);
  const look = () => requestAnimationFrame(document.querySelector("tbody tr") ? done : look);
  look();
})`;

export const consoleBenchmark: Benchmark = {
  name: "console",
  about: "Console: first render with an empty cache, and search speed on 110 B records",
  async run(report, { rounds }) {
    bundle();
    await using broker = await startNaruInMemory();
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
    await writeVisits(kafka, RECORDS);
    await using served = await serve(
      naruCommand,
      ["console", `--bootstrap-server=${broker.bootstrap}`, "--no-history", "--listen"],
      "/burrow/admin/ready",
    );
    const client = new ConsoleClient(served.url);
    const row = async (name: string, measure: () => Promise<number[]>): Promise<string[]> => {
      const spreads = (await measure()).map(() => new Spread());
      for (let round = 0; round < rounds; round += 1) {
        for (const [index, value] of (await measure()).entries()) spreads[index]!.add(value);
      }
      return [name, ...spreads.map((spread) => spread.toString())];
    };
    const searched = [["search", "records/s", "records/CPU-second"]];
    for (const [mode, filter] of searches) {
      const search = async (): Promise<number[]> => {
        const [beganMs, cpuSeconds] = [performance.now(), cpuSecondsOf(served.process.pid)];
        assert.equal((await client.search({ topic: "visits", mode, filter })).records.length, 1);
        return [
          (1_000 * RECORDS) / (performance.now() - beganMs),
          RECORDS / (cpuSecondsOf(served.process.pid) - cpuSeconds),
        ];
      };
      searched.push(await row(filter, search));
    }
    report.table(searched);
    await using browser = await launchChromium();
    const draw = async (view: string): Promise<number[]> => {
      await using page = await browser.newPage();
      await page.addInitScript(UNTIL_DRAWN);
      await page.goto(`${served.url}/#/${view}`);
      return await page.evaluate("window.drawn");
    };
    const few = await row("overview", () => draw(""));
    await createManyTopics(kafka, { count: 10_000 });
    // A change made through the console triggers an immediate refresh of its topic list.
    await client.post("createTopic", { topic: "last" });
    report.table([
      ["first view", "ms", "kB"],
      few,
      await row("list of 10,000 topics", () => draw("topics")),
    ]);
  },
};
