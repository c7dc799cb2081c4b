import type { AlertState } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";

/** Returns why a group whose outage timer is not running has no alert. */
export function quietReason(group: GroupState): AlertState {
  const { life, isDeclaredService } = group;
  const { health, cause } = group.summary!;
  if (health === "abandoned") return "abandoned";
  if (cause.kind === "noCommit") return "noCommits";
  if (health === "catchingUp")
    return life?.hasKeptUp || isDeclaredService ? "catchingUp" : "backfill";

  if (group.isService) return "service";
  if (life === undefined) return "neverActive";
  return life.kind === "job" || life.kind === "consoleConsumer" ? life.kind : "shortRun";
}
