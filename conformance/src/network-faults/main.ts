/** Runs the network-faults suite in its own namespaces. A missing prerequisite is a failure. */
import { parseArgs } from "node:util";
import { kafkaTarget } from "@naru/harness/apache-kafka/server";
import { naruTarget } from "@naru/harness/brokers/naru";
import type { Target } from "@naru/harness/brokers/target";
import { isIsolated, networkFaultsMissing, spawnIsolated } from "@naru/harness/network/isolation";
import { killAllProcesses } from "@naru/harness/processes";
import { removeAllDirectories } from "@naru/harness/temp-directories";
import { runSuite } from "../runner/runner.ts";
import {
  networkFaults,
  type NetworkFaultsOptions,
  SCENARIO_LIMIT_MS,
  scenarioNames,
} from "./network-faults.suite.ts";

const USAGE = `Usage: npm run network-faults -- [options]

  --target NAME          only this broker: naru or apache-kafka
  --scenario NAME        only this scenario: ${scenarioNames.join(", ")}
  --without-cross-check  turns off the readers' metadata cross-check, so that scenarios fail
  --verbose              prints the log of every client`;

interface Selection extends NetworkFaultsOptions {
  readonly targets: readonly Target[];
}

function parseCommandLine(): Selection | "help" {
  const { values } = parseArgs({
    options: {
      help: { type: "boolean", short: "h" },
      target: { type: "string" },
      scenario: { type: "string" },
      "without-cross-check": { type: "boolean", default: false },
      verbose: { type: "boolean", default: false },
    },
  });
  if (values.help) return "help";

  const targets = [naruTarget, kafkaTarget].filter(({ name }) => name === (values.target ?? name));
  const scenarios = scenarioNames.filter((name) => name === (values.scenario ?? name));
  if (targets.length === 0) throw new Error(`unknown target '${values.target}'.`);
  if (scenarios.length === 0) throw new Error(`unknown scenario '${values.scenario}'.`);

  const metadataCrossCheck = !values["without-cross-check"];
  return { targets, scenarios, metadataCrossCheck, isVerbose: values.verbose };
}

/** Runs this command again inside the namespaces, and returns its exit code. */
async function runIsolated({ targets, scenarios }: Selection): Promise<number> {
  const missing = await networkFaultsMissing();
  if (missing !== undefined) {
    console.error(`network-faults: ${missing}`);
    return 1;
  }

  const limitMs = SCENARIO_LIMIT_MS * (targets.length * scenarios.length + 1);
  const child = spawnIsolated(process.argv.slice(1), {
    limitMs,
    onLine: (line) => console.log(line),
  });
  return (await child.exited).code ?? 1;
}

async function runSuites({ targets, ...options }: Selection): Promise<number> {
  let failedCount = 0;
  for (const target of targets) {
    const tally = await runSuite(networkFaults(options), target, { isLong: false });
    failedCount += tally.failed;
  }

  console.log(failedCount === 0 ? "\nAll passed." : `\n${failedCount} FAILED.`);
  return failedCount === 0 ? 0 : 1;
}

async function main(): Promise<number> {
  let selection: Selection | "help";
  try {
    selection = parseCommandLine();
  } catch (error) {
    console.error(`network-faults: ${(error as Error).message}\n\n${USAGE}`);
    return 2;
  }

  if (selection === "help") {
    console.log(USAGE);
    return 0;
  }
  return isIsolated() ? runSuites(selection) : runIsolated(selection);
}

process.on("exit", killAllProcesses).on("exit", removeAllDirectories);
process.on("SIGINT", () => process.exit(130)).on("SIGTERM", () => process.exit(143));
process.exit(await main());
