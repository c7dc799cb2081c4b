import type { Timer } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";

/** Longer than the initial rebalance delay, and than the heartbeat intervals of other members. */
const SLOW_JOIN_SECONDS = 10;

const KILLED_MEMBER_HINT =
  "A member that exited without closing its consumer remains in the group until its session " +
  "expires, after 45 s by default.";

const slowJoinMessages = {
  classic:
    `the join has not completed after ${SLOW_JOIN_SECONDS} s. The coordinator is probably waiting ` +
    "for another member, which may still be processing records.",
  consumer:
    `no partition is assigned after ${SLOW_JOIN_SECONDS} s. Other members probably hold all ` +
    "of them.",
};

/** Schedules a message about the likely cause of a slow join. It is logged if `isWaiting`. */
export function watchSlowJoin(
  { logger, runtime }: Cluster,
  {
    groupId,
    protocol,
  }: { readonly groupId: string; readonly protocol: keyof typeof slowJoinMessages },
  isWaiting: () => boolean = () => true,
): Timer {
  // Under the consumer protocol, a spare member cannot be distinguished from one that waits.
  const level = protocol === "classic" ? "warn" : "info";
  return runtime.clock.schedule(SLOW_JOIN_SECONDS * 1_000, () => {
    if (isWaiting())
      logger[level](
        `consumer: group ${groupId}: ${slowJoinMessages[protocol]} ${KILLED_MEMBER_HINT}`,
      );
  });
}
