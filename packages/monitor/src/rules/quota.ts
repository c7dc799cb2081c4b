import type { ClientQuota } from "@naru/client";
import type { GroupState } from "../state/group-state.ts";
import type { Position } from "../state/position.ts";

/** A quota is ruled out below this use. Sizes are estimates, and clients can share a quota. */
const USED_SHARE_MIN = 0.25;
/** Without rates, a quota is ruled out if it allows the whole backlog within this time. */
const BACKLOG_SECONDS = 60;

export type QuotaLikelihood = "likely" | "possible";

/**
 * Returns whether a quota may be throttling a position's member. Kafka reports a member's client
 * id but not its user, so a quota for a named user is only possible.
 */
export function quotaLikelihoodOf(
  { member }: Position,
  group: GroupState,
): QuotaLikelihood | undefined {
  if (member === null || group.quotas.length === 0) return undefined;

  const clientQuotas = group.quotas.filter(({ entity }) => entity["client-id"] === member.clientId);
  const general = group.quotas.filter(({ entity }) => typeof entity["client-id"] !== "string");
  const demand = bytesPerSecondOf(group);
  const isReached = ({ quotas }: ClientQuota): boolean =>
    demand >= USED_SHARE_MIN * (quotas["consumer_byte_rate"] ?? NaN);

  // A quota for the client id overrides the default for client ids, but not a quota for the user.
  const reached = general.filter(
    (each) => isReached(each) && (clientQuotas.length === 0 || "user" in each.entity),
  );
  if (clientQuotas.some(isReached)) return "likely";
  if (demand < Infinity && reached.some(({ entity }) => !entity.user)) return "likely";

  const limitsRequests = clientQuotas.some(({ quotas }) => "request_percentage" in quotas);
  return reached.length > 0 || limitsRequests ? "possible" : undefined;
}

/** Estimates the byte rate that the group needs. Infinity if the record size is unknown. */
function bytesPerSecondOf({ positions }: GroupState): number {
  let [records, bytesPerRecord] = [0, 0];
  for (const { found, log } of positions.values()) {
    const rates = found.recordsPerSecond;
    records += (rates && Math.max(rates.in, rates.out)) || (found.unread ?? 0) / BACKLOG_SECONDS;
    bytesPerRecord = Math.max(bytesPerRecord, log.bytesPerRecord ?? 0);
  }
  return bytesPerRecord === 0 ? Infinity : records * bytesPerRecord;
}
