import type { ReplicaLogDirInfo } from "@naru/client";
import {
  clearBrokerThrottles,
  clearTopicThrottles,
  comparePartitions,
  readPartitions,
  runningBrokers,
  type PlacedPartition,
} from "@naru/client/tools";
import { printText } from "../../io.ts";
import { nameOf } from "../../name-of.ts";
import {
  plural,
  readPlan,
  replicaName,
  topicsOf,
  type Assignment,
  type Plan,
  type ReassignContext,
} from "./plan.ts";

/** Runs --list: prints the reassignments in progress. */
export async function list({ admin, io }: ReassignContext): Promise<void> {
  const moves = (await admin.listPartitionReassignments()).toSorted(comparePartitions);
  io.out(
    moves.length === 0 ? "No partition reassignments found." : "Current partition reassignments:",
  );
  for (const move of moves) {
    const lists = {
      replicas: move.replicas,
      adding: move.addingReplicas,
      removing: move.removingReplicas,
    };
    const parts = Object.entries(lists).filter(([, ids]) => ids.length > 0);
    io.out(`${nameOf(move)}: ${parts.map(([name, ids]) => `${name}: ${ids.join()}.`).join(" ")}`);
  }
}

/** Runs --verify. Throttles are kept while any reassignment in the cluster is in progress. */
export async function verify(context: ReassignContext): Promise<void> {
  const { admin, io } = context;
  const plan = await readPlan(context);
  const moves = await admin.listPartitionReassignments();
  const current = await readPartitions(admin, topicsOf(plan.partitions));
  const byName = new Map(current.map((each) => [nameOf(each), each]));
  io.out("Status of partition reassignment:");
  for (const planned of plan.partitions)
    io.out(partitionState(planned, byName.get(nameOf(planned))));
  const replicas = await admin.describeReplicaLogDirs(plan.logDirs);
  printText(
    io,
    replicas.map((replica, index) => replicaState(replica, plan.logDirs[index]!.logDir)).join("\n"),
  );
  const areLogDirMovesDone = replicas.every(
    (each) => each.currentReplicaLogDir !== undefined && each.futureReplicaLogDir === undefined,
  );
  if (moves.length === 0 && areLogDirMovesDone) await clearThrottles(context, plan);
}

/** Removes the throttles of all running brokers and of the plan's topics, unless preserved. */
export async function clearThrottles(
  { admin, options, io }: ReassignContext,
  plan: Plan,
): Promise<void> {
  if (options.has("preserve-throttles")) return;
  if (options.has("bootstrap-controller")) {
    throw new Error(
      "Controllers do not list brokers. Clear the throttles by --verify with --bootstrap-server.",
    );
  }
  const brokers = await runningBrokers(admin);
  io.out(`Clearing broker-level throttles on broker${plural(brokers)} ${brokers.join()}`);
  await clearBrokerThrottles(admin, brokers);
  const topics = topicsOf(plan.partitions);
  io.out(`Clearing topic-level throttles on topic${plural(topics)} ${topics.join()}`);
  await clearTopicThrottles(admin, topics);
}

function partitionState(planned: Assignment, current: PlacedPartition | undefined): string {
  const name = nameOf(planned);
  if (current?.isMoving === true) return `Reassignment of partition ${name} is still in progress.`;
  const [actual, target] = [current?.replicas.join() ?? "", planned.replicas.join()];
  if (actual === target) return `Reassignment of partition ${name} is completed.`;
  return `There is no active reassignment of partition ${name}, but replica set is ${actual} rather than ${target}.`;
}

function replicaState(replica: ReplicaLogDirInfo, target: string): string {
  const { brokerId, currentReplicaLogDir: current, futureReplicaLogDir: future } = replica;
  const partition = `Partition ${nameOf(replica)}`;
  if (current === undefined) {
    return `${partition} is not found in any live log dir on broker ${brokerId}. There is likely an offline log directory on the broker.`;
  }
  if ((future ?? current) === target) {
    const state = future === undefined ? "completed successfully" : "is still in progress";
    return `Reassignment of replica ${replicaName(replica)} ${state}.`;
  }
  return future === undefined
    ? `${partition} on broker ${brokerId} is not being moved from log dir ${current} to ${target}.`
    : `${partition} on broker ${brokerId} is being moved to log dir ${future} instead of ${target}.`;
}
