import type { AlertState } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";

/** Returns why a group whose outage timer is not running has no alert. */
export function noAlertReason(group: GroupState): AlertState {
  const { lifespan, isDeclaredService } = group;
  const { health, cause } = group.summary!;
  if (group.alertAfterMs !== undefined) return "withinLimit";
  if (health === "abandoned") return "abandoned";
  if (cause.kind === "noCommit") return "noCommits";
  if (health === "catchingUp")
    return lifespan?.hasKeptUp || isDeclaredService ? "catchingUp" : "backfill";

  if (group.isService) return "service";
  if (lifespan === undefined) return "neverActive";
  return lifespan.kind === "job" || lifespan.kind === "consoleConsumer"
    ? lifespan.kind
    : "shortRun";
}
