import {
  clearUnusedThrottles,
  planRebalance,
  readLayout,
  type ClusterLayout,
  type Move,
  type RebalancePlan,
} from "@naru/client/tools";
import type { Io } from "../io.ts";
import { nameOf } from "../name-of.ts";
import { formatBinaryBytes } from "../progress.ts";
import { balanceLeaders } from "../reassignment/leaders.ts";
import {
  beginMoves,
  waitForMoves,
  partitionsText,
  type ReassignmentContext,
} from "../reassignment/moves.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";
import type { RebalanceOptions } from "./broker-options.ts";

const columns: readonly Column<Move>[] = [
  { title: "PARTITION", cell: nameOf },
  { title: "REPLICAS", cell: ({ replicas }) => replicas.join() },
  { title: "TARGET", cell: ({ targetReplicas }) => targetReplicas.join() },
];

/** Runs `broker rebalance`. Returns 1 if it fails or skips a selected partition. */
export function rebalanceBrokers(
  options: RebalanceOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { throttle } = options;
  return withKafka(services, options, (kafka) =>
    rebalance({ admin: kafka.admin(), services, io, throttle }, options),
  );
}

async function rebalance(context: ReassignmentContext, options: RebalanceOptions): Promise<number> {
  const { admin, io } = context;
  const layout = await readLayout(admin);
  const existing = new Set(layout.partitions.map(({ topic }) => topic));
  const topics = options.topics.length > 0 ? new Set(options.topics) : existing;
  const missing = [...topics].filter((topic) => !existing.has(topic));
  for (const topic of missing) io.err(unknownTopicText(topic));
  if (missing.length > 0) return 1;

  const plan = planRebalance(layout, { topics, isLeadersOnly: options.leadersOnly });
  if (options.dryRun) printPlan(io, layout, plan.moves);

  const exitCode = options.dryRun ? 0 : await execute(context, plan, topics);
  if (exitCode !== 0) return exitCode;

  if (plan.skipped.length > 0) {
    io.err(
      `Skipped ${partitionsText(plan.skipped.length)} with replicas that are out of sync, such as ` +
        `${nameOf(plan.skipped[0]!)}. Start or drain the offline brokers, and run the command again.`,
    );
    return 1;
  }
  if (!options.dryRun) io.out(`${options.leadersOnly ? "Leaders" : "Brokers"} are balanced.`);
  return 0;
}

async function execute(
  context: ReassignmentContext,
  { moves }: RebalancePlan,
  topics: ReadonlySet<string>,
): Promise<number> {
  await beginMoves(context, moves);
  const exitCode = await waitForMoves(context, moves);
  if (exitCode !== 0) return exitCode;
  if (context.throttle !== undefined) {
    await clearUnusedThrottles(
      context.admin,
      Array.from(topics, (topic) => ({ topic })),
    );
  }
  return balanceLeaders(context, topics);
}

function printPlan(io: Io, { brokers }: ClusterLayout, moves: readonly Move[]): void {
  if (moves.length > 0) for (const line of table(columns, moves)) io.out(line);
  const sizes = new Map(brokers.map((broker) => [broker.nodeId, broker.sizes]));
  const newReplicaSizes = moves.flatMap((move) =>
    move.targetReplicas
      .filter((id) => !move.isr.includes(id))
      .map(() => sizes.get(move.leader ?? -1)?.get(nameOf(move)) ?? 0),
  );
  const bytes = newReplicaSizes.reduce((sum, each) => sum + each, 0);
  io.out(
    `Would reassign ${partitionsText(moves.length)} and copy ${newReplicaSizes.length} replica(s), ${formatBinaryBytes(bytes)}.`,
  );
}
