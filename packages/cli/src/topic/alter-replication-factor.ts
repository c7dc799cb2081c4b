import {
  clearUnusedThrottles,
  openBrokers,
  planReassignment,
  readLayout,
} from "@naru/client/tools";
import { balanceLeaders } from "../reassignment/leaders.ts";
import {
  beginMoves,
  waitForMoves,
  leaderlessText,
  printUnregistered,
  type ReassignmentContext,
} from "../reassignment/moves.ts";
import { unknownTopicText } from "./unknown-topic.ts";

/** Changes the replication factor of one topic, or of all topics. Returns the exit code. */
export async function alterReplicationFactor(
  context: ReassignmentContext,
  { name, count }: { readonly name: string | undefined; readonly count: number },
): Promise<number> {
  const { admin, io } = context;
  const layout = await readLayout(admin);
  const partitions = layout.partitions.filter(({ topic }) => topic === (name ?? topic));
  if (name !== undefined && partitions.length === 0) {
    io.err(unknownTopicText(name));
    return 1;
  }

  const partitionsToChange = partitions.filter(
    ({ target, isMoving }) => target.length !== count || isMoving,
  );
  const leaderless = partitionsToChange.filter(({ leader }) => leader === undefined);
  const { moves, unplaced } = planReassignment(layout, partitionsToChange, { count });
  if (unplaced.length > 0) {
    const eligibleBrokers = openBrokers(layout);
    throw new Error(
      `--replication-factor: found ${count}, expected at most ${eligibleBrokers.length}, the number ` +
        "of running brokers that accept replicas. No replicas were moved. Run 'naru broker " +
        "list' to list brokers.",
    );
  }

  for (const partition of leaderless) io.err(leaderlessText(partition));
  printUnregistered(io, layout, moves);
  await beginMoves(context, moves);
  const exitCode = await waitForMoves(context, moves);
  if (exitCode !== 0) return exitCode;

  if (context.throttle !== undefined) await clearUnusedThrottles(admin, partitions);
  const topics = new Set(partitions.map(({ topic }) => topic));
  if ((await balanceLeaders(context, topics)) !== 0 || leaderless.length > 0) return 1;

  io.out(
    `${name === undefined ? "Every topic" : `Topic ${name}`} has a replication factor of ${count}.`,
  );
  return 0;
}
