import assert from "node:assert/strict";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { faults } from "./faults.ts";
import { runScenario } from "./scenario.ts";

/** The negative control. An isolated leader acknowledges `acks=1` writes, and then loses them. */
const CONTROL = "acks-1";
/** The problems that the control must find: in the log, in a group and in a copier's output. */
const CONTROL_PROBLEMS = [/^the log: \d+ lost$/m, /: \d+ skipped$/m, /: \d+ lost in the output$/m];

export const scenarioNames: readonly string[] = [...Object.keys(faults), CONTROL];

/** Time limit of one scenario, including the start of its cluster. */
export const SCENARIO_LIMIT_MS = 480_000;

export interface NetworkFaultsOptions {
  readonly scenarios: readonly string[];
  readonly metadataCrossCheck: boolean;
  readonly isVerbose: boolean;
}

export function networkFaults(options: NetworkFaultsOptions): Suite {
  const { scenarios, metadataCrossCheck, isVerbose } = options;
  const trace = (line: string): void => {
    if (isVerbose) console.log(`    ${(performance.now() / 1_000).toFixed(1)} s ${line}`);
  };

  return {
    name: "network-faults",
    about: "groups hand over a partition while its leader is frozen, cut off or gone",
    targets: bothTargets,
    needs: [],
    limitMs: SCENARIO_LIMIT_MS * scenarios.length,
    checkLimitMs: SCENARIO_LIMIT_MS,
    async run({ target, check, note }) {
      const shared = { target: target.name, metadataCrossCheck, note, trace };

      for (const [name, fault] of Object.entries(faults)) {
        if (!scenarios.includes(name)) continue;
        await check(`${name}: ${fault.about}`, async () => {
          const problems = await runScenario({ ...shared, fault, acks: "all" });
          assert.ok(problems.length === 0, problems.join("\n"));
        });
      }

      if (!scenarios.includes(CONTROL)) return;
      await check(
        `${CONTROL}: the checker finds the writes that an isolated leader loses`,
        async () => {
          const problems = await runScenario({ ...shared, fault: faults.isolated, acks: 1 });
          for (const expected of CONTROL_PROBLEMS) assert.match(problems.join("\n"), expected);
          note(`as expected, ${problems[0]}`);
        },
      );
    },
  };
}
