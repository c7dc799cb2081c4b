import type { Admin } from "@naru/client";
import type { Io } from "../io.ts";
import { exitCodeOfStop } from "../kafka-tool/tool.ts";
import { nameOf } from "../name-of.ts";
import { inUnits } from "../progress.ts";
import type { Services } from "../services.ts";
import { readLayout, type ClusterLayout, type PlacedPartition } from "./cluster-layout.ts";
import {
  clearBrokerThrottles,
  clearTopicThrottles,
  copyOf,
  runningBrokers,
  setThrottles,
} from "./throttles.ts";

const LOOK_AGAIN_MS = 500;
/** A file gets a line of progress every ten seconds, a terminal at each look. */
const LOOKS_A_LINE = 20;
/** A broker may learn of a move's end a while after the controller. */
const LATE_LOOKS_MAX = 20;
/** Kafka's controller refuses a request that leads to more than 10,000 records. */
const PARTITIONS_A_REQUEST = 1_000;

/** A partition with the replicas that it is to have. It may be on its way there already. */
export interface Move extends PlacedPartition {
  readonly targetReplicas: readonly number[];
}

/** What a command that moves replicas works with. */
export interface Mover {
  readonly admin: Admin;
  readonly services: Services;
  readonly io: Io;
  /** --throttle, in bytes a second. */
  readonly throttle: number | undefined;
}

/** Asks the controller for the moves that are not under way yet. */
export async function beginMoves(
  { admin, throttle, io }: Mover,
  moves: readonly Move[],
): Promise<void> {
  if (throttle !== undefined) {
    if (throttle < 1)
      throw new Error(`--throttle: found ${throttle}, expected at least 1 byte a second.`);
    await setThrottles(
      admin,
      moves.map((move) => copyOf(move, move.targetReplicas)),
      throttle,
    );
  }
  const changed = moves.filter(
    ({ target, targetReplicas }) => target.join() !== targetReplicas.join(),
  );
  for (let at = 0; at < changed.length; at += PARTITIONS_A_REQUEST) {
    const some = changed.slice(at, at + PARTITIONS_A_REQUEST);
    // Kafka's controller would go on waiting for a new replica that the target no longer has.
    const replaced = some.filter(({ adding, targetReplicas }) =>
      adding.some((id) => !targetReplicas.includes(id)),
    );
    await admin.alterPartitionReassignments(
      replaced.map((move) => ({ ...move, targetReplicas: null })),
    );
    await admin.alterPartitionReassignments(some);
  }
  if (moves.length > 0) io.err(`Moving ${partitionsText(moves.length)}.`);
}

/** Shows the progress of moves until they have ended. Returns the exit code: 0 when all arrived. */
export async function followMoves(mover: Mover, moves: readonly Move[]): Promise<number> {
  const { admin, services, io } = mover;
  const targets = new Map(moves.map((move) => [nameOf(move), move.targetReplicas.join()]));
  for (let looks = 1, lateLooks = 0; !services.stop.aborted; looks += 1) {
    const layout = await readLayout(admin);
    const ours = layout.partitions.filter((each) => targets.has(nameOf(each)));
    const moving = ours.filter(({ isMoving }) => isMoving);
    const elsewhere = ours.filter((each) => each.replicas.join() !== targets.get(nameOf(each)));
    if (moving.length > 0) {
      const text = `${ours.length - moving.length} of ${partitionsText(ours.length)} moved${restText(layout, moving)}`;
      io.progress(text);
      if (!io.isWatched && looks % LOOKS_A_LINE === 0) io.err(text);
    } else if (elsewhere.length === 0) {
      if (ours.length > 0) io.err(`Moved ${partitionsText(ours.length)}.`);
      return 0;
    } else if (lateLooks++ === LATE_LOOKS_MAX) {
      io.err(`Somebody has cancelled or changed the moves of ${elsewhere.map(nameOf).join(", ")}.`);
      return 1;
    }
    await services.runtime.clock.after(LOOK_AGAIN_MS);
  }
  io.err("The moves go on without this command. The same line shows them again.");
  return exitCodeOfStop(services);
}

/** Takes --throttle off these topics, and off the brokers unless other moves still need it. */
export async function endThrottle(
  { admin, throttle }: Mover,
  partitions: readonly PlacedPartition[],
): Promise<void> {
  if (throttle === undefined) return;
  const busy = new Set((await admin.listPartitionReassignments()).map(({ topic }) => topic));
  const topics = new Set(partitions.map(({ topic }) => topic));
  const listed = (await admin.listTopics({ listInternal: true })).map(({ name }) => name);
  await clearTopicThrottles(
    admin,
    listed.filter((name) => topics.has(name) && !busy.has(name)),
  );
  if (busy.size === 0) await clearBrokerThrottles(admin, await runningBrokers(admin));
}

/** The bytes that are left to copy, and the brokers that are waited for in vain. */
function restText({ brokers }: ClusterLayout, moving: readonly PlacedPartition[]): string {
  const sizes = new Map(brokers.map((broker) => [broker.nodeId, broker.sizes]));
  const down = new Set<number>();
  let bytes = 0;
  for (const partition of moving) {
    const { leader = -1, target, replicas, isr } = partition;
    const bytesOn = (id: number): number => sizes.get(id)?.get(nameOf(partition)) ?? 0;
    for (const id of leader < 0 ? replicas : target.filter((each) => !isr.includes(each))) {
      bytes += Math.max(0, bytesOn(leader) - bytesOn(id));
      if (sizes.get(id) === undefined) down.add(id);
    }
  }
  return `, ${inUnits(bytes)} to copy.${[...down].map((id) => ` Broker ${id} is down.`).join("")}`;
}

/** The sentence for a partition that cannot be copied, because no replica of it serves. */
export function leaderlessText(partition: PlacedPartition): string {
  const { replicas } = partition;
  const where =
    replicas.length === 1
      ? `its only replica is on broker ${replicas.join()}, which is down. Start that broker`
      : `none of the brokers ${replicas.join(", ")} can lead it. Start those that are down`;
  return `${nameOf(partition)} stays: ${where}, or delete the topic.`;
}

export function partitionsText(count: number): string {
  return `${count} partition${count === 1 ? "" : "s"}`;
}
