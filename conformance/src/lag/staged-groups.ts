import { faultySituations } from "./faulty-situations.ts";
import { healthySituations } from "./healthy-situations.ts";
import { groupsOf } from "./situation.ts";
import { variantSituations } from "./variant-situations.ts";

export const stagedGroups = groupsOf({
  ...healthySituations,
  ...faultySituations,
  ...variantSituations,
});
