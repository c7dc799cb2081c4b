/**
 * Detects that a topic has lost records that a store reflects, even if the log has since grown past
 * the store's checkpoint. This follows a restore of a backup or an unclean election.
 *
 *   log, then   | epoch 4                     | offset 90, in the checkpoint with epoch 4
 *   log, now    | epoch 4          | epoch 7                  |
 *                                  ^ epoch 4 ends at 60, so offsets 60 to 89 have other records
 *
 * Invariant: a leader of the stored epoch had every record before the stored offset. The epoch can
 * end below that offset only if one of those records is lost.
 *
 * A loss is not detected if a running task has stored a later epoch since, if the brokers use the
 * stored epoch a second time, or if they do not report epochs.
 */
import type { TopicPartition } from "@naru/client";
import { clusterBehind, tryListEpochEnds, tryListLogEnds } from "@naru/client/parts";
import type { EpochOffset } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import type { InstanceParts } from "./instance-parts.ts";

/** Maximum time for which a lookup delays processing. */
const LOOKUP_TIMEOUT_MS = 1_000;

/** A store and the offset of its next checkpoint. */
export interface DueCheckpoint {
  readonly store: Store;
  readonly offset: number;
}

/** A partition and the current epoch of its leader. */
interface PartitionEpoch extends TopicPartition {
  readonly leaderEpoch: number | undefined;
}

/**
 * Looks up the epochs for the next checkpoints, because produce responses have none. The metadata
 * may be stale, and an epoch that is too low looks like a loss. If a lookup fails, the store keeps
 * its previous epoch and offset, which are still valid together.
 */
export async function updateEpochs(
  { kafka, host }: InstanceParts,
  checkpoints: readonly DueCheckpoint[],
): Promise<void> {
  const advanced = checkpoints.filter(
    ({ store: { logged, options }, offset }) =>
      offset > (logged.epochs?.[options.partition]?.offset ?? 0),
  );
  if (advanced.length === 0) return;

  const partitions = advanced.map(({ store: { options } }) => ({
    topic: options.topic,
    partition: options.partition,
  }));
  const ends = await tryListLogEnds(clusterBehind(kafka), partitions, LOOKUP_TIMEOUT_MS);

  for (const [index, { store, offset }] of advanced.entries()) {
    const end = ends[index];
    // A deposed leader reports its old epoch, but its high watermark excludes the later records.
    if (end?.leaderEpoch === undefined || end.offset < offset) continue;

    // If only the commit marker is lost, the transaction aborts, and the rows are as invalid.
    const hasMarker =
      host.settings.isExactlyOnce && store.options.send !== undefined && end.offset > offset;
    store.logged.setEpoch(end.partition, {
      leaderEpoch: end.leaderEpoch,
      offset: hasMarker ? offset + 1 : offset,
    });
  }
}

/** Returns the first of the partitions that has lost records before its stored offset, if any. */
export async function findTruncation(
  { kafka }: InstanceParts,
  partitions: readonly PartitionEpoch[],
  stored: Readonly<Record<number, EpochOffset>> = {},
): Promise<(TopicPartition & { readonly endOffset: number }) | undefined> {
  // The current epoch ends at the log end, with which the caller has compared the checkpoint.
  const queries = partitions.flatMap(({ topic, partition, leaderEpoch }) => {
    const position = stored[partition];
    if (position === undefined || position.leaderEpoch === leaderEpoch) return [];
    return { topic, partition, ...position };
  });
  const endOffsets = await tryListEpochEnds(clusterBehind(kafka), queries);

  return queries
    .map((query, index) => ({ ...query, endOffset: endOffsets[index] ?? Infinity }))
    .find(({ endOffset, offset }) => endOffset < offset);
}
