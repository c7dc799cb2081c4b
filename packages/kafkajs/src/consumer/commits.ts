import {
  isCommittable,
  isRetriable,
  OutageLog,
  type AssignedPartition,
  type GroupMember,
  type OffsetToCommit,
  type AssignmentReader,
} from "@naru/client/parts";
import { isProtocolError } from "@naru/protocol";
import type { ConsumerRunConfig, Offsets } from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { numberOf } from "../cluster/cluster-options.ts";
import { protocolError, translate } from "../errors/translate.ts";
import { meansRejoin } from "./failures.ts";
import type { HeldPartition } from "./assigned-partition.ts";
import { flatOffsets, nameOf, offsetLists, type OffsetList } from "./offset-lists.ts";

const SUBJECT = "Offset commits";

/**
 * The offset commits of one run. They are serialized, so an older offset never follows a newer one.
 */
export class Commits {
  readonly isAutomatic: boolean;
  /** Whether the last auto-commit failed, and no other has started since. */
  hasFailed = false;
  readonly #link: ClusterLink;
  readonly #outages: OutageLog;
  readonly #member: GroupMember;
  readonly #held: ReadonlyMap<string, HeldPartition>;
  /** The partitions that have uncommitted offsets, or records that a handler may resolve. */
  readonly #active: Iterable<AssignedPartition>;
  /** The partitions that started at the end of their log, and have no commit. */
  readonly #neverCommitted: Iterable<AssignedPartition>;
  readonly #intervalMs: number;
  readonly #threshold: number;
  readonly #abortController = new AbortController();
  #commitChain: Promise<unknown> = Promise.resolve();
  #committedMs: number;

  constructor(
    link: ClusterLink,
    member: GroupMember,
    {
      held,
      assignment,
    }: { readonly held: ReadonlyMap<string, HeldPartition> } & Pick<AssignmentReader, "assignment">,
    config: ConsumerRunConfig & { readonly earliestTopics: ReadonlySet<string> | undefined },
  ) {
    this.#active = assignment.subset(
      ({ name, firstChunk }) =>
        firstChunk !== undefined || (held.get(name)?.uncommittedCount ?? 0) !== 0,
    );
    this.#neverCommitted = assignment.subset(
      ({ topic, committed, hasPosition }) =>
        committed < 0 && hasPosition && !config.earliestTopics?.has(topic),
    );

    this.#link = link;
    this.#outages = new OutageLog(link.logger);
    this.#member = member;
    this.#held = held;
    this.isAutomatic = config.autoCommit ?? true;
    this.#intervalMs = numberOf(config.autoCommitInterval, Number.POSITIVE_INFINITY);
    this.#threshold = numberOf(config.autoCommitThreshold, Number.POSITIVE_INFINITY);
    this.#committedMs = link.clock.monotonicMs();
  }

  /** Returns the uncommitted offsets. As in KafkaJS, partitions are strings despite the types. */
  readonly uncommitted = (): Offsets => {
    const pending = [...this.#active]
      .flatMap(({ name }) => this.#held.get(name) ?? [])
      .filter(
        ({ uncommittedCount, assigned }) => uncommittedCount !== 0 && !this.#isDeleted(assigned),
      )
      .toSorted((a, b) => a.assigned.partition - b.assigned.partition || a.ordinal - b.ordinal);
    return {
      topics: offsetLists(
        pending.map(({ assigned: { topic, partition }, resolved }) => ({
          topic,
          partition: String(partition) as never,
          offset: String(resolved),
        })),
      ),
    };
  };

  /** Whether `autoCommitInterval` or `autoCommitThreshold` is reached. */
  isDue(nowMs: number): boolean {
    if (nowMs >= this.#committedMs + this.#intervalMs) return true;
    if (this.#threshold === Number.POSITIVE_INFINITY) return false;
    let count = 0;
    for (const { name } of this.#active) count += this.#held.get(name)?.uncommittedCount ?? 0;
    return count >= this.#threshold;
  }

  /** Commits `topics`, or by default the offsets that are resolved when the commit is sent. */
  commit(topics?: OffsetList[]): Promise<void> {
    const requested = flatOffsets(topics ?? []).flatMap(
      (topicPartition) => this.#held.get(nameOf(topicPartition)) ?? [],
    );
    return this.#enqueue(() => {
      if (requested.some(({ assigned }) => assigned.isGone || assigned.isRecreated))
        throw protocolError("REBALANCE_IN_PROGRESS");
      return this.#send(topics ?? this.uncommitted().topics);
    });
  }

  /** With `autoCommit`, commits the resolved offsets. Rejects only on a fatal error. */
  commitAutomatically(): Promise<void> {
    this.hasFailed = false;
    return this.#autoCommit(async () => {
      await this.#send(this.uncommitted().topics);
      await this.#sendStartingOffsets();
    });
  }

  /**
   * With `autoCommit`, commits the position of partitions that started at the end of their log and
   * have no commit. Otherwise the next owner would start at a later end, and skip records.
   */
  commitStartingOffsets(): Promise<void> {
    return this.#autoCommit(() => this.#sendStartingOffsets());
  }

  /** With `autoCommit`, commits offsets for the partitions' next owner. Emits no event. */
  async commitForNextOwner(offsets: readonly OffsetToCommit[]): Promise<void> {
    if (offsets.length > 0) await this.#autoCommit(() => this.#request(offsets));
  }

  async #autoCommit(send: () => Promise<void>): Promise<void> {
    if (!this.isAutomatic) return;
    try {
      await this.#enqueue(send);
    } catch (error) {
      if (!meansRejoin(error) && !isRetriable(error)) throw error;
      this.hasFailed = true;
      if (!meansRejoin(error) && !this.#outages.isNew(SUBJECT, error)) return;

      const { groupId } = this.#member.metadata;
      this.#link.logger.warn("Offsets were not committed, their messages may come again", {
        groupId,
        error: translate(error).message,
      });
    }
  }

  /** Resolves when all commits requested so far have completed. */
  async waitForPending(): Promise<void> {
    await this.#commitChain;
  }

  /** Records offsets that a transaction has committed. */
  readonly onTransactionCommit = (groupId: string, offsets: readonly OffsetToCommit[]): void => {
    if (groupId !== this.#member.metadata.groupId) return;
    for (const entry of offsets) this.#held.get(nameOf(entry))?.markCommitted(entry.offset);
  };

  /** Cancels the commits that are still being retried. */
  cancelRetries(): void {
    this.#abortController.abort(protocolError("REQUEST_TIMED_OUT"));
  }

  #enqueue(send: () => Promise<void>): Promise<void> {
    const commit = this.#commitChain.then(send);
    this.#commitChain = commit.catch(() => {});
    return commit;
  }

  #startingOffsets(): OffsetToCommit[] {
    return [...this.#neverCommitted]
      .filter((assigned) => this.#held.has(assigned.name) && !this.#isDeleted(assigned))
      .map(({ topic, partition, position }) => ({ topic, partition, offset: position }));
  }

  /** Emits no COMMIT_OFFSETS, because applications take that event to mean processed records. */
  async #sendStartingOffsets(): Promise<void> {
    const offsets = this.#startingOffsets();
    if (offsets.length > 0) await this.#request(offsets);
  }

  async #request(offsets: readonly OffsetToCommit[]): Promise<void> {
    // A partition may be replaced while the request is in flight.
    const held = offsets.map((entry) => this.#held.get(nameOf(entry)));
    await this.#member
      .commit(offsets, this.#abortController)
      .catch((error: unknown) => Promise.reject(commitError(error)));
    this.#outages.recovered(SUBJECT);
    for (const [index, { offset }] of offsets.entries()) held[index]?.markCommitted(offset);
  }

  /** A commit for a deleted topic would be retried until it times out, blocking later commits. */
  #isDeleted(assigned: AssignedPartition): boolean {
    const metadata = this.#link.cluster?.metadata;
    return metadata !== undefined && !isCommittable(metadata, assigned);
  }

  async #send(topics: OffsetList[]): Promise<void> {
    const offsets = flatOffsets(topics);
    if (offsets.length > 0) {
      const { groupId, memberId, generationId: groupGenerationId } = this.#member.metadata;
      await this.#request(offsets);
      this.#link.events.emit("COMMIT_OFFSETS", { groupId, memberId, groupGenerationId, topics });
    }
    this.#committedMs = this.#link.clock.monotonicMs();
  }
}

/** KafkaJS's version of OffsetCommit reports a deleted group as ILLEGAL_GENERATION, and rejoins. */
function commitError(error: unknown): Error {
  const isGroupGone = isProtocolError(error) && error.code === "GROUP_ID_NOT_FOUND";
  return isGroupGone ? protocolError("ILLEGAL_GENERATION") : translate(error);
}
