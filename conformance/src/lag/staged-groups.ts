import { faultyScenarios } from "./faulty-scenarios.ts";
import { healthyScenarios } from "./healthy-scenarios.ts";
import { groupsOf } from "./scenario.ts";
import { variantScenarios } from "./variant-scenarios.ts";

export const stagedGroups = groupsOf({
  ...healthyScenarios,
  ...faultyScenarios,
  ...variantScenarios,
});
