import type { GroupShardState } from "../coordinator/group/group-shard-state.ts";
import type { AuditedChange } from "../security/guard.ts";

type Topics<Partition> = readonly {
  readonly name?: string | undefined;
  readonly partitions: readonly (Partition & { readonly partitionIndex: number })[];
}[];

/** The changes that a request asks for in a group's offsets, by `topic-partition`. */
export class AuditedOffsets {
  readonly #groupId: string;
  readonly #asked = new Map<string, { before: number | null; after: number | null }>();

  /** Call it before the coordinator decides. A partition without an offset is to be deleted. */
  constructor(
    { offsets }: GroupShardState,
    { groupId, topics }: { groupId: string; topics: Topics<{ committedOffset?: number }> },
  ) {
    this.#groupId = groupId;
    for (const { name = "", partitions } of topics) {
      for (const { partitionIndex, committedOffset: after = null } of partitions) {
        const before = offsets.find(groupId, name, partitionIndex)?.offset ?? null;
        if (before !== after) this.#asked.set(`${name}-${partitionIndex}`, { before, after });
      }
    }
  }

  /** One change with the partitions that have succeeded; none when no offset has moved. */
  changes(results: Topics<{ errorCode: number }>): AuditedChange[] {
    const moved = results
      .flatMap(({ name, partitions }) =>
        partitions
          .filter(({ errorCode }) => errorCode === 0)
          .map(({ partitionIndex }) => `${name}-${partitionIndex}`),
      )
      .filter((partition) => this.#asked.has(partition));
    const [before, after] = (["before", "after"] as const).map((when) =>
      Object.fromEntries(moved.map((partition) => [partition, this.#asked.get(partition)![when]])),
    );
    return moved.length === 0 ? [] : [{ what: "offsets", name: this.#groupId, before, after }];
  }
}
