import { repository } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

/** Runs in a new process with the built package, as a user's test file does. */
const program = `
  import { startBroker } from "naru/broker";
  const times = {};
  async function timed(name, work) {
    const beganMs = performance.now();
    const result = await work();
    times[name] = performance.now() - beganMs;
    return result;
  }
  const { startSchemaRegistry } = await timed("import", () => import("naru/schema-registry"));
  for (const nth of ["first", "second"]) {
    await using broker = await startBroker({ memory: true });
    const options = { bootstrapServers: broker.bootstrapServers };
    await using registry = await timed(nth + ": start", () => startSchemaRegistry(options));
    await fetch(registry.url);
    for (const count of [1, 2]) {
      const url = registry.url + "/subjects/s" + count + "/versions";
      const request = { method: "POST", body: Buffer.from(JSON.stringify({ schema: '"int"' })) };
      const response = await timed(nth + ": write " + count, () => fetch(url, request));
      if (!response.ok) throw new Error(await response.text());
    }
  }
  console.log(JSON.stringify(times));
`;

/** Measures the time that a schema registry adds to a test. */
export const registryStartBenchmark: Benchmark = {
  name: "registry-start",
  about: "Startup and first writes of a schema registry on an in-memory broker",
  rounds: 9,
  async run(report, { rounds }) {
    const spreads = new Spreads();
    let times: Record<string, number> = {};
    for (let round = 0; round < rounds; round += 1) {
      const words = ["--input-type=module", "--eval", program];
      times = JSON.parse(await output(process.execPath, words, { cwd: repository }));
      for (const [name, ms] of Object.entries(times)) spreads.of(name).add(ms);
    }
    report.table([
      ["", "ms"],
      ...Object.keys(times).map((name) => [name, spreads.of(name).toString()]),
    ]);
  },
};
