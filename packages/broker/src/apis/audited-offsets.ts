import type { GroupShardState } from "../coordinator/group/group-shard-state.ts";
import type { AuditedChange } from "../security/guard.ts";

type Topics<Partition> = readonly {
  readonly name?: string | undefined;
  readonly partitions: readonly (Partition & { readonly partitionIndex: number })[];
}[];

/** Tracks the offset changes of a request for the audit log, keyed by `topic-partition`. */
export class AuditedOffsets {
  readonly #groupId: string;
  readonly #requested = new Map<string, { before: number | null; after: number | null }>();

  /** Must run before the coordinator applies the request. A missing offset means a deletion. */
  constructor(
    { offsets }: GroupShardState,
    { groupId, topics }: { groupId: string; topics: Topics<{ committedOffset?: number }> },
  ) {
    this.#groupId = groupId;
    for (const { name = "", partitions } of topics) {
      for (const { partitionIndex, committedOffset: after = null } of partitions) {
        const before = offsets.find(groupId, name, partitionIndex)?.offset ?? null;
        if (before !== after) this.#requested.set(`${name}-${partitionIndex}`, { before, after });
      }
    }
  }

  /** Returns one change that covers the successful partitions, or none if no offset changed. */
  changes(results: Topics<{ errorCode: number }>): AuditedChange[] {
    const changedPartitions = results
      .flatMap(({ name, partitions }) =>
        partitions
          .filter(({ errorCode }) => errorCode === 0)
          .map(({ partitionIndex }) => `${name}-${partitionIndex}`),
      )
      .filter((partition) => this.#requested.has(partition));
    const [before, after] = (["before", "after"] as const).map((when) =>
      Object.fromEntries(
        changedPartitions.map((partition) => [partition, this.#requested.get(partition)![when]]),
      ),
    );
    return changedPartitions.length === 0
      ? []
      : [{ what: "offsets", name: this.#groupId, before, after }];
  }
}
