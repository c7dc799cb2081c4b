import { startBroker, type BrokerOptions, type TestSecurity } from "@naru/broker";
import { naruCommand } from "@naru/harness/brokers/naru";
import { newDirectory } from "@naru/harness/temp-directories";
import { RunningProcess } from "@naru/harness/processes";
import { cpuSecondsOf } from "../measure/process-usage.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";

const security: TestSecurity = {
  users: { alice: "wonderland" },
  acls: [{ user: "alice", allow: ["READ"], topic: "orders-*", group: "billing" }],
};

export const secureStartBenchmark: Benchmark = {
  name: "secure-start",
  about: "Startup time with and without security, on an existing data directory",
  async run(report, { rounds }) {
    const starts = {
      "naru start": ofCommand([]),
      "naru start --secure": ofCommand(["--secure"]),
      "startBroker()": () => inProcess({}),
      "startBroker({ security })": () => inProcess({ security }),
    };
    const spreads = new Spreads();
    for (let round = 0; round <= rounds; round += 1) {
      for (const [name, start] of Object.entries(starts)) {
        const [ms, cpuMs] = await start();
        if (round === 0) continue;
        spreads.of(name).add(ms);
        spreads.of(name, "CPU").add(cpuMs);
      }
    }
    report.table([
      ["", "ms", "CPU ms"],
      ...Object.keys(starts).map((name) => [
        name,
        spreads.of(name).toString(),
        spreads.of(name, "CPU").toString(),
      ]),
    ]);
  },
};

type Times = readonly [ms: number, cpuMs: number];

function ofCommand(flags: readonly string[]): () => Promise<Times> {
  const cwd = newDirectory("bench-start");
  return async () => {
    const beganMs = performance.now();
    const child = new RunningProcess(naruCommand, ["start", "--port", "0", ...flags], { cwd });
    await child.line(0);
    const times = [performance.now() - beganMs, cpuSecondsOf(child.pid) * 1_000] as const;
    child.signal("SIGTERM");
    await child.exited;
    return times;
  };
}

async function inProcess(options: BrokerOptions): Promise<Times> {
  const [beganMs, before] = [performance.now(), process.cpuUsage()];
  await using _broker = await startBroker(options);
  const { user, system } = process.cpuUsage(before);
  return [performance.now() - beganMs, (user + system) / 1_000];
}
