import * as os from "node:os";
import * as path from "node:path";
import { networkFaultsMissing, spawnIsolated } from "@naru/harness/network/isolation";
import { lastLines } from "@naru/harness/processes";
import type { Benchmark } from "../benchmark.ts";
import { installKafkaTools } from "../brokers/apache-kafka.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import {
  type FaultName,
  faults,
  LIMIT_SECONDS,
  measurementName,
  operations,
  type Resumption,
  ROUNDS,
} from "../load/failover/failover-load.ts";
import { Spreads } from "../measure/spread.ts";

const TRIAL_FILE = path.join(import.meta.dirname, "../load/failover/trial.ts");
const TRIAL_LIMIT_MS = 600_000;
/** Minimum time for which all clients run before the fault. */
const STEADY_MS = 3_000;
/** The rounds spread their faults over the period of Naru's metadata cross-check. */
const PHASE_PERIOD_MS = 15_000;

const faultNames = Object.keys(faults) as FaultName[];

export const failoverBenchmark: Benchmark = {
  name: "failover",
  about: "Seconds from the failure of a leader's host until each client writes and reads again",
  rounds: ROUNDS,
  parts: faultNames,
  async run(report, { rounds, only }) {
    const missing = await networkFaultsMissing();
    if (missing !== undefined) throw new Error(`The failover benchmark cannot run: ${missing}`);

    await installKafkaTools();
    const program = await bundleProgram("failover");
    const chosen = faultNames.filter((fault) => only.length === 0 || only.includes(fault));
    const spreads = new Spreads();
    const clients = new Set<string>();

    for (let round = 0; round < rounds; round += 1) {
      const steadyMs = STEADY_MS + (PHASE_PERIOD_MS * round) / rounds;
      for (const fault of chosen) {
        for (const { client, operation, seconds } of await runTrial(fault, steadyMs, program)) {
          clients.add(client);
          spreads.of(measurementName(fault, operation), client).add(seconds);
        }
        report.line(`round ${round + 1}, ${fault}: load ${os.loadavg()[0]!.toFixed(1)}`);
      }
    }

    const rows = [["", ...clients]];
    for (const name of chosen.flatMap((fault) =>
      operations.map((each) => measurementName(fault, each)),
    )) {
      rows.push([name, ...Array.from(clients, (client) => spreads.of(name, client).toString())]);
      for (const client of clients) report.record(name, client, spreads.of(name, client));
    }
    report.table(rows);
    report.line(`${LIMIT_SECONDS} s means that the client had not resumed by then.`);
  },
};

async function runTrial(
  fault: FaultName,
  steadyMs: number,
  program: string,
): Promise<Resumption[]> {
  const args = [TRIAL_FILE, fault, String(steadyMs), program];
  const trial = spawnIsolated(args, { limitMs: TRIAL_LIMIT_MS });

  const { code } = await trial.exited;
  if (code !== 0) throw new Error(`The ${fault} trial failed.\n${lastLines(trial.output, 60)}`);
  return JSON.parse(lastLines(trial.stdout, 1)) as Resumption[];
}
