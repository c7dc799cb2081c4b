import { METADATA_VERSION_CORDONS } from "@naru/broker/tools";
import { messageOf } from "@naru/runtime";
import {
  clearUnusedThrottles,
  openBrokers,
  planReassignment,
  readLayout,
  unregisteredReplicas,
  type ClusterLayout,
  type Move,
  type PlacedPartition,
} from "@naru/client/tools";
import { metadataVersionOf } from "../feature/metadata-version.ts";
import type { Io } from "../io.ts";
import { balanceLeaders } from "../reassignment/leaders.ts";
import {
  beginMoves,
  waitForMoves,
  leaderlessText,
  printUnregistered,
  type ReassignmentContext,
} from "../reassignment/moves.ts";
import { addressText, nameOf, nodeIdOf } from "../name-of.ts";
import { withKafka, type Services } from "../services.ts";
import type { DrainOptions } from "./broker-options.ts";
import { unknownBrokerText } from "./remove-broker.ts";

/** Runs `broker drain`. Returns 0 once the broker has no replicas. */
export function drainBroker(options: DrainOptions, services: Services, io: Io): Promise<number> {
  const id = nodeIdOf(options.id);
  const { throttle } = options;
  return withKafka(services, options, (kafka) =>
    drain({ admin: kafka.admin(), services, io, throttle }, id),
  );
}

async function drain(context: ReassignmentContext, id: number): Promise<number> {
  const { admin, io } = context;
  let layout = await readLayout(admin);
  const isRegistered = layout.brokers.some(({ nodeId }) => nodeId === id);
  const isKnown = isRegistered || layout.partitions.some(({ replicas }) => replicas.includes(id));
  if (!isKnown) {
    io.err(unknownBrokerText(id));
    return 1;
  }
  let moves = planDrain(layout, id);
  const isCordoned = await cordon(context, layout, id);
  const topics = new Set<string>();
  // Topics created during the drain may get replicas on the broker, so repeat until none remain.
  while (moves.length > 0) {
    for (const { topic } of moves) topics.add(topic);
    printUnregistered(io, layout, moves);
    await beginMoves(context, moves);
    await transferLeadership(context, moves, id);
    const exitCode = await waitForMoves(context, moves);
    if (exitCode !== 0) return exitCode;
    layout = await readLayout(admin);
    moves = planDrain(layout, id);
  }
  if (context.throttle !== undefined) await clearUnusedThrottles(admin, layout.partitions);
  const leaderless = layout.partitions.filter(({ replicas }) => replicas.includes(id));
  for (const partition of leaderless) io.err(leaderlessText(partition));
  if ((await balanceLeaders(context, topics)) !== 0 || leaderless.length > 0) return 1;

  if (!isRegistered) {
    io.out(`Broker ${id} has no replicas, and is not registered.`);
    return 0;
  }

  io.out(
    `Broker ${id} has no replicas. Stop it, then run 'naru broker remove ${id}' to unregister it.`,
  );
  if (!isCordoned) io.err("Until it is stopped, replicas of new topics may be assigned to it.");
  return 0;
}

/**
 * Plans reassignments off the broker for partitions that have a leader. Throws if no other broker
 * can take a replica.
 */
function planDrain(layout: ClusterLayout, id: number): Move[] {
  const hosted = layout.partitions.filter(({ replicas }) => replicas.includes(id));
  const { moves, unplaced } = planReassignment(layout, hosted, { without: id });
  const [partition] = unplaced;
  if (partition === undefined) return moves;

  throw new Error(tooFewBrokersText(layout, partition, id));
}

function tooFewBrokersText(layout: ClusterLayout, partition: PlacedPartition, id: number): string {
  const { topic, target } = partition;
  const leavingIds = [...new Set([id, ...unregisteredReplicas(layout, partition)])];
  const usable = new Set(
    [...target, ...openBrokers(layout)].filter((each) => !leavingIds.includes(each)),
  );
  const missingCount = target.length - usable.size;

  const problem =
    leavingIds.length === 1
      ? `no other running broker can take its replica from broker ${id}`
      : `too few running brokers can take its replicas from brokers ${leavingIds.join(", ")}. ` +
        "A reassignment cannot keep a replica on an unregistered broker";
  const missingBrokers = missingCount === 1 ? "another broker" : `${missingCount} more brokers`;
  const reduceHint = `, or reduce the replication factor: naru topic alter ${topic} --replication-factor ${usable.size}`;
  return `${nameOf(partition)}: ${problem}. Start ${missingBrokers}${usable.size > 0 ? reduceHint : "."}`;
}

/**
 * Cordons the broker so that it is assigned no new replicas. Returns false if the broker is
 * unreachable or the metadata.version does not support cordoning.
 */
async function cordon(
  { admin, io }: ReassignmentContext,
  { brokers }: ClusterLayout,
  id: number,
): Promise<boolean> {
  const broker = brokers.find(({ nodeId }) => nodeId === id);
  if (broker?.sizes === undefined) return false;
  if ((await metadataVersionOf(admin)) < METADATA_VERSION_CORDONS) return false;
  await admin.incrementalAlterConfigs([
    { type: "broker", name: String(id), set: { "cordoned.log.dirs": "*" } },
  ]);
  io.err(`Broker ${id} is cordoned and will not be assigned new replicas. To undo this:`);
  io.err(
    `  kafka-configs.sh --bootstrap-server ${addressText(broker)} --alter --broker ${id} --delete-config cordoned.log.dirs`,
  );
  return true;
}

/** Moves leadership to the first target replica early, so that clients leave the broker. */
async function transferLeadership(
  { admin, io }: ReassignmentContext,
  moves: readonly Move[],
  id: number,
): Promise<void> {
  const movesFromLeader = moves.filter(
    ({ leader, isr, targetReplicas }) => leader === id && isr.includes(targetReplicas[0]!),
  );
  if (movesFromLeader.length === 0) return;
  await admin.electLeaders("preferred", movesFromLeader).catch((error: unknown) => {
    io.err(`Some leaders will change only when their reassignment completes. ${messageOf(error)}`);
  });
}
