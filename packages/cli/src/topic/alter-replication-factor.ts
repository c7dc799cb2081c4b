import { readLayout } from "../move/cluster-layout.ts";
import {
  beginMoves,
  endThrottle,
  followMoves,
  leaderlessText,
  type Move,
  type Mover,
} from "../move/moves.ts";
import { ReplicaChooser } from "../move/replica-chooser.ts";
import { noTopic } from "./no-topic.ts";

/** Gives each partition of a topic, or of all topics, so many replicas. Returns the exit code. */
export async function alterReplicationFactor(
  mover: Mover,
  { name, count }: { readonly name: string | undefined; readonly count: number },
): Promise<number> {
  const { admin, io } = mover;
  const layout = await readLayout(admin);
  const partitions = layout.partitions.filter(({ topic }) => topic === (name ?? topic));
  if (name !== undefined && partitions.length === 0) {
    io.err(noTopic(name));
    return 1;
  }
  const unfinished = partitions.filter(
    ({ target, isMoving }) => target.length !== count || isMoving,
  );
  const stuck = unfinished.filter(({ leader }) => leader === undefined);
  const chooser = new ReplicaChooser(layout);
  const moves = unfinished
    .filter(({ leader }) => leader !== undefined)
    .map((partition): Move => {
      const { target } = partition;
      const targetReplicas =
        target.length === count ? target : chooser.choose(partition, { count });
      if (targetReplicas !== undefined) return { ...partition, targetReplicas };
      const open = layout.brokers.filter(({ isFenced, isCordoned }) => !isFenced && !isCordoned);
      throw new Error(
        `--replication-factor: found ${count}, expected at most ${open.length}, the brokers that run ` +
          "and take replicas. Nothing was moved. 'naru broker list' shows them.",
      );
    });
  for (const partition of stuck) io.err(leaderlessText(partition));
  await beginMoves(mover, moves);
  const exitCode = await followMoves(mover, moves);
  if (exitCode !== 0) return exitCode;
  await endThrottle(mover, partitions);
  if (stuck.length > 0) return 1;
  io.out(
    `${name === undefined ? "Every topic" : `Topic ${name}`} has a replication factor of ${count}.`,
  );
  return 0;
}
