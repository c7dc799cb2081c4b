import * as lab from "@naru/lab/tools";
import { hasEffectInNaru, naruBrokerSettings } from "../local-cluster/broker-programs.ts";
import { interruptible } from "./interruptible.ts";
import type { SimulateOptions } from "./lab-options.ts";
import { simulatedStage } from "./simulated-stage.ts";
import { settingsInArgument, sweptSettings } from "./user-settings.ts";

/** Runs `lab simulate`, which compares settings in virtual time. */
export const simulate = interruptible<SimulateOptions>(async (options, { stop }, io) => {
  const { contestants, sweptKey, contradictions } = lineupOf(options);
  const scenarios =
    options.scenario.length === 0 ? lab.scenarios : [...new Set(options.scenario)].map(scenarioOf);
  for (const line of contradictions) io.err(line);

  const lines = await lab.simulationLines({
    stage: simulatedStage(naruBrokerSettings(options)),
    candidates: sweptKey === undefined ? contestants : contestants.slice(1),
    scenarios,
    signal: stop,
  });
  for (const line of lines) io.out(line);
  return 0;
});

function lineupOf({ settings, set }: SimulateOptions): lab.Lineup {
  const changes = set.flatMap(settingsInArgument);
  const ineffective = changes.find(({ scope, key }) => scope === "broker" && !hasEffectInNaru(key));
  if (ineffective !== undefined)
    throw new Error(`--set: ${ineffective.key} has no effect in Naru, so it cannot be simulated.`);

  const baseline: lab.Baseline = {
    name: set.length > 0 ? "baseline" : "defaults",
    changes,
    brokerObstacle: (key) => (hasEffectInNaru(key) ? undefined : "it has no effect in Naru"),
  };

  const sweep = settings.find((argument) => argument.includes("="));
  if (sweep === undefined)
    return lab.goalLineup(baseline, [...new Set(settings)].map(lab.parseGoals), { why: false });
  if (settings.length > 1)
    throw new Error(`${sweep} must be the only argument. Pass other settings with --set.`);
  return lab.sweepLineup(baseline, sweptSettings(sweep));
}

function scenarioOf(flagValue: string): lab.Scenario {
  const names = lab.scenarios.map((scenario) => scenario.replaceAll(" ", "-"));
  const scenario = lab.scenarios[names.indexOf(flagValue)];
  if (scenario !== undefined) return scenario;
  throw new Error(`--scenario: found '${flagValue}', expected one of ${names.join(", ")}.`);
}
