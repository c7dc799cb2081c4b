import type { AssignedPartition } from "@naru/client/parts";
import type { Logger } from "../../types/index.js";
import type { HeldPartition } from "./assigned-partition.ts";

type ReleasedPartition = Pick<AssignedPartition, "topicId" | "position" | "highWatermark">;

/**
 * Warns of the offsets that a restart or rebalance skips in partitions without a committed offset.
 *
 * The consumer does not resume instead, because an application that never commits relies on the
 * reset. It would block on a record that always fails, and repeat the records of other members.
 */
export class SkippedOffsets {
  readonly #logger: Logger;
  readonly #groupId: string;
  readonly #released = new Map<string, ReleasedPartition>();
  #hasReportedStart = false;

  constructor(logger: Logger, groupId: string) {
    this.#logger = logger;
    this.#groupId = groupId;
  }

  /** Logs where a new group starts. A restart without a commit does not log it again. */
  reportStart(message: string): void {
    if (this.#hasReportedStart) return;

    this.#hasReportedStart = true;
    this.#logger.info(message, { groupId: this.#groupId });
  }

  /** Records where a partition without `fromBeginning` stopped. */
  released({ name, assigned, resolved, hasSought }: HeldPartition): void {
    const { topicId, highWatermark, committed, isRecreated, startsAtEarliest } = assigned;
    // An application that seeks may store its offsets outside Kafka.
    if (committed >= 0 || resolved < 0 || hasSought || isRecreated || startsAtEarliest) return;

    this.#released.set(name, { topicId, position: resolved, highWatermark });
  }

  /** Compares the released partitions with the assignment that followed, and forgets them. */
  report(held: ReadonlyMap<string, HeldPartition>, seeks: ReadonlyMap<string, number>): void {
    for (const [name, released] of this.#released) {
      const endOffset = endOfSkipped(released, held.get(name)?.assigned);
      if (endOffset <= released.position || seeks.has(name)) continue;

      this.#logger.warn(
        `${name}: this consumer skipped offsets ${released.position} to ${endOffset - 1}. ` +
          "A partition without a committed offset starts at the latest offset after a restart " +
          `or rebalance. To process the records, seek to offset ${released.position}. To prevent ` +
          "this, subscribe with fromBeginning: true, or commit the starting offsets.",
        { groupId: this.#groupId },
      );
    }

    this.#released.clear();
  }
}

function endOfSkipped(
  released: ReleasedPartition,
  assigned: AssignedPartition | undefined,
): number {
  // Another member starts at the last known high watermark or later.
  if (assigned === undefined || !assigned.hasPosition) return released.highWatermark;
  if (assigned.topicId !== released.topicId) return -1;
  if (assigned.committed >= 0) return Math.min(assigned.committed, released.highWatermark);
  return assigned.position;
}
