// Runs whole clusters under random faults, one run per seed:
//
//   npm run simulate -- --seeds 300          new seeds; --from N sets the first
//   npm run simulate -- --seconds 180        new seeds for this much real time
//   npm run simulate -- --hours 100          new seeds for this much simulated time
//   npm run simulate -- --seed 17            replay one seed and print its faults (logs: --verbose)
//   npm run simulate -- --streams            run a @naru/streams application on the cluster
//   npm run simulate -- --enrichment         the same with lookups and foreign-key joins
//   npm run simulate -- --lookup-outages     the same with a database that has outages
//   npm run simulate -- --deployments        the same with all joins and rolling deployments
//   npm run simulate -- --job-queue          run listeners under deploys, outages and crashing jobs
//   npm run simulate -- --lasting-faults     freeze, isolate or unplug a broker for minutes
//     --no-cross-check                       with metadataCrossCheck: false, which must fail
//   npm run simulate -- --retention          check what four weeks of retention and expiry delete
//   npm run simulate -- --endurance          run every kind of client for 48 hours without faults
//     --long-intervals                       with fewer empty fetches and heartbeats, for speed
import { parseArgs } from "node:util";
import {
  simulateCluster,
  type SimulationOptions,
  type SimulationResult,
} from "./cluster-simulation.ts";
import { simulateEndurance } from "./endurance/endurance-simulation.ts";
import { simulateJobQueues } from "./job-queue/job-queue.ts";
import { simulateLastingFaults } from "./lasting-faults/lasting-faults-simulation.ts";
import { simulateDiskUse } from "./retention/disk-use-simulation.ts";
import { simulateRetention } from "./retention/retention-simulation.ts";
import { enrichment } from "./streams/enrichment.ts";
import { lookupOutages } from "./streams/lookup-outages.ts";
import { evolvingJoins } from "./streams/evolving-joins.ts";
import { simulateStreams } from "./streams/streams-simulation.ts";
import { startWatchdog } from "./watchdog.ts";

const SEEDS_PER_LINE = 25;

const { values } = parseArgs({
  options: {
    seeds: { type: "string" },
    seconds: { type: "string" },
    hours: { type: "string" },
    from: { type: "string" },
    seed: { type: "string" },
    "job-queue": { type: "boolean", default: false },
    "lasting-faults": { type: "boolean", default: false },
    "no-cross-check": { type: "boolean", default: false },
    endurance: { type: "boolean", default: false },
    "long-intervals": { type: "boolean", default: false },
    retention: { type: "boolean", default: false },
    "lookup-outages": { type: "boolean", default: false },
    deployments: { type: "boolean", default: false },
    enrichment: { type: "boolean", default: false },
    streams: { type: "boolean", default: false },
    "no-hidden-damage": { type: "boolean", default: false },
    verbose: { type: "boolean", default: false },
  },
});
if (values["long-intervals"] && !values.endurance)
  throw new Error("--long-intervals requires --endurance.");
if (values["no-cross-check"] && !values["lasting-faults"])
  throw new Error("--no-cross-check requires --lasting-faults.");

const isSingleSeed = values.seed !== undefined;
const firstSeed = Number(values.seed ?? values.from ?? Math.floor(Date.now() / 1_000) * 1_000);
const isBounded = values.seconds !== undefined || values.hours !== undefined;
const countMax = isSingleSeed ? 1 : Number(values.seeds ?? (isBounded ? Infinity : 10));
const hoursMax = Number(values.hours ?? Infinity);
const endMs = performance.now() + Number(values.seconds ?? Infinity) * 1_000;
const { log } = console;
const logger = values.verbose ? { error: log, warn: log, info: log, debug: () => {} } : undefined;

async function simulateRetentionAndDiskUse(options: SimulationOptions): Promise<SimulationResult> {
  const result = await simulateRetention(options);
  return { ...result, findings: [...result.findings, ...(await simulateDiskUse(options))] };
}

function simulate(options: SimulationOptions): Promise<SimulationResult> {
  if (values["job-queue"]) return simulateJobQueues(options);
  if (values["lasting-faults"])
    return simulateLastingFaults({ ...options, metadataCrossCheck: !values["no-cross-check"] });
  if (values.endurance)
    return simulateEndurance({ ...options, hasLongIntervals: values["long-intervals"] });
  if (values.retention) return simulateRetentionAndDiskUse(options);
  if (values["lookup-outages"])
    return simulateStreams({ ...options, application: lookupOutages(options.seed) });
  if (values.deployments) return simulateStreams({ ...options, application: evolvingJoins });
  if (values.enrichment) return simulateStreams({ ...options, application: enrichment });
  return values.streams ? simulateStreams(options) : simulateCluster(options);
}

// A single seed has no watchdog, because it may be paused in a debugger. An endurance seed takes
// longer than the watchdog allows.
const resetWatchdog = isSingleSeed || values.endurance ? () => {} : startWatchdog();

let command = "";
process.on("uncaughtExceptionMonitor", () => log(`${command}\n  uncaught exception`));

let [count, failedCount, hours] = [0, 0, 0];
const printSummary = (): void =>
  log(
    `${count} seeds from ${firstSeed}, ${hours.toFixed(1)} cluster-hours, ${failedCount} with broken promises.`,
  );
for (; count < countMax && hours < hoursMax && performance.now() < endMs; count += 1) {
  if (count > 0 && count % SEEDS_PER_LINE === 0) printSummary();
  const seed = firstSeed + count;
  const flags = Object.entries(values).flatMap(([name, value]) => (value === true ? [name] : []));
  command = `npm run simulate -- ${flags.map((name) => `--${name} `).join("")}--seed ${seed}`;
  resetWatchdog(command);
  const { findings, simulatedMs } = await simulate({
    seed,
    skipsHiddenDamage: values["no-hidden-damage"],
    ...(isSingleSeed && { report: log }),
    ...(logger && { logger }),
  });
  hours += simulatedMs / 3_600_000;
  if (findings.length === 0) continue;
  failedCount += 1;
  log([command, ...findings.slice(0, 5)].join("\n  "));
}
printSummary();
process.exit(failedCount === 0 && count > 0 ? 0 : 1);
