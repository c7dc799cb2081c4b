import assert from "node:assert/strict";
import { within } from "@naru/harness/waiting";
import { messageOf, toError } from "@naru/runtime";
import { adminScenarios } from "./admin-scenarios.ts";
import { applicationScenarios } from "./application-scenarios.ts";
import { clientScenarios } from "./client-scenarios.ts";
import { kafkajsScenarios } from "./kafkajs-scenarios.ts";
import { isAtLeast } from "./releases.ts";
import { ScenarioContext, WAIT_LIMIT_MS, type Scenario } from "./scenario.ts";
import { toolScenarios } from "./tool-scenarios.ts";

/** All scenarios, by their component's name on the compatibility page. */
export const scenarios: Readonly<Record<string, readonly Scenario[]>> = {
  Client: clientScenarios,
  Admin: adminScenarios,
  "KafkaJS drop-in": kafkajsScenarios,
  "Other libraries": applicationScenarios,
  "Monitor and CLI": toolScenarios,
};

/**
 * Runs the scenarios concurrently on a cluster whose brokers have these releases. A feature that
 * only some of the brokers support is skipped. Throws one error that lists all failures.
 */
export async function runScenarios(
  bootstrap: string,
  releases: readonly string[],
  excluded: readonly string[] = [],
): Promise<void> {
  const failures: string[] = [];
  const selected = Object.values(scenarios)
    .flat()
    .filter(({ feature }) => !excluded.includes(feature));

  const runs = selected.map(async (scenario, index) => {
    await using context = new ScenarioContext(bootstrap, `scenario-${index}`);
    try {
      await within("the scenario", 1.5 * WAIT_LIMIT_MS, verify(scenario, context, releases));
    } catch (error) {
      const details = [error, toError(error).cause ?? [], context.warnings.slice(-1)].flat();
      const lines = details.map((detail) => messageOf(detail).replaceAll(/\s+/g, " "));
      failures.push(`${scenario.feature}: ${lines.join("\n  ")}`);
    }
  });
  await Promise.all(runs);

  assert.ok(failures.length === 0, failures.join("\n"));
}

async function verify(
  { since, run }: Scenario,
  context: ScenarioContext,
  releases: readonly string[],
): Promise<void> {
  const supporting = releases.filter((release) => isAtLeast(release, since));
  if (supporting.length === releases.length) await run(context);
  else if (supporting.length === 0) {
    const outcome = await run(context).then(() => "no error", messageOf);
    assert.ok(outcome.includes(`Kafka ${since}`), `expected Kafka ${since} in: ${outcome}`);
  }
}
