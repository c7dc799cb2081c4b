/**
 * What the leader of a partition knows of its followers, and the rules that follow from it: who is
 * in sync, and how far all of them are. Kafka's `Partition` as a leader, without any I/O.
 *
 *   follower's fetch at offset N    it has everything before N, on its disk where
 *                                   naru.acks.all.flush=disk
 *   committed ISR                   as the metadata has it
 *   maximal ISR                     also those who were just let in: the high watermark waits for
 *                                   them from the moment they are asked for
 *
 * Invariants:
 *   - the high watermark never passes what a member of the maximal ISR has
 *   - it stands still while fewer replicas than min.insync.replicas are in sync (KIP-966)
 *   - a replica is let in by what its present life has fetched in the present leader epoch
 *   - only a fetch that was received after a replica left the ISR adds it again
 *   - nobody is let in while the leader's own disk lacks something below the high watermark, as
 *     that of a lone replica may
 */
import type { PartitionImage } from "../metadata/partition-image.ts";

/** A broker as the metadata has it, as far as the ISR depends on it. */
export interface ReplicaBroker {
  readonly epoch: number;
  /** Neither fenced nor shutting down. */
  readonly isActive: boolean;
}

/** One Fetch of a follower. */
export interface FollowerFetch {
  readonly replicaId: number;
  /** The follower has everything before it. */
  readonly offset: number;
  /** Where the follower's log begins. */
  readonly startOffset?: number;
  /** The follower's broker epoch: which of its lives has fetched. */
  readonly brokerEpoch: number;
  readonly nowMs: number;
  /** When the request came; it may have waited since. Default: `nowMs`. */
  readonly receivedMs?: number;
}

export interface WantedReplica {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** What followers are judged by. */
interface LeaderView {
  readonly nowMs: number;
  readonly highWatermark: number;
  readonly leaderEndOffset: number;
  readonly lagTimeMaxMs: number;
  readonly own: WantedReplica;
  broker(id: number): ReplicaBroker | undefined;
}

interface Follower {
  /** -1 until it has fetched in this leader epoch. */
  endOffset: number;
  startOffset: number;
  brokerEpoch: number;
  /** When it last had all that the leader had. */
  caughtUpMs: number;
  fetchedMs: number;
  /** When its last request came. */
  receivedMs: number;
  /** `receivedMs` when it left the ISR. That request may still be waiting, and is read again. */
  receivedBeforeLeavingMs: number;
  /** Whether it has fetched since it left the ISR, and since the ISR was last evaluated. */
  isCandidate: boolean;
  /** The leader's end at its last fetch. */
  leaderEndOffset: number;
  /** Its last fetch began where the leader had ended at the one before. */
  keepsUp: boolean;
  /** Outside the ISR, and waited for: else, under steady load, it never reaches the watermark. */
  isAwaited: boolean;
}

export class InSyncReplicas {
  readonly #nodeId: number;
  readonly #followers = new Map<number, Follower>();
  #committed: readonly number[] = [];
  /** What the controller was asked for and has not answered. */
  #wanted: readonly WantedReplica[] | undefined;
  #epochStartOffset = 0;
  #needed = 1;
  /** Replicas that a reassignment adds, and that cannot be elected yet. */
  #newcomers: readonly number[] = [];

  constructor(nodeId: number) {
    this.#nodeId = nodeId;
  }

  /** Whether the leader is alone: then nothing below depends on others. */
  get isAlone(): boolean {
    return this.#followers.size === 0;
  }

  /** The end of the log when this leader was elected. */
  get epochStartOffset(): number {
    return this.#epochStartOffset;
  }

  get isChanging(): boolean {
    return this.#wanted !== undefined;
  }

  /** Applies the metadata. In a new leader epoch nothing is known of any follower. */
  take(
    { replicas, isr }: Pick<PartitionImage, "replicas" | "isr">,
    epoch?: { readonly startOffset: number; readonly nowMs: number },
  ): void {
    for (const [id, follower] of this.#followers) {
      if (!this.#committed.includes(id) || isr.includes(id)) continue;
      follower.receivedBeforeLeavingMs = follower.receivedMs;
      follower.isCandidate = false;
    }
    this.#committed = isr;
    this.#newcomers = this.#newcomers.filter((id) => !isr.includes(id));
    this.#wanted = undefined;
    if (epoch !== undefined) {
      this.#epochStartOffset = epoch.startOffset;
      this.#followers.clear();
    }
    const followers = replicas.filter((id) => id !== this.#nodeId);
    for (const id of this.#followers.keys())
      if (!followers.includes(id)) this.#followers.delete(id);
    for (const id of followers) {
      if (this.#followers.has(id)) continue;
      // It has a whole lag time to show itself.
      const caughtUpMs = isr.includes(id) ? (epoch?.nowMs ?? 0) : 0;
      const nothing = {
        endOffset: -1,
        startOffset: -1,
        brokerEpoch: -1,
        fetchedMs: 0,
        receivedMs: 0,
        receivedBeforeLeavingMs: -1,
        isCandidate: false,
        leaderEndOffset: 0,
        keepsUp: false,
        isAwaited: false,
      };
      this.#followers.set(id, { ...nothing, caughtUpMs });
    }
  }

  /**
   * Notes the replicas that are still being copied. They do not raise the number that must be in
   * sync, or a partition with one replica would refuse acks=all during its whole reassignment.
   */
  setAdding({ adding, isr, elr }: Pick<PartitionImage, "adding" | "isr" | "elr">): void {
    this.#newcomers = adding.filter((id) => !isr.includes(id) && !elr.includes(id));
  }

  setMinInsync(count: number): void {
    this.#needed = count;
  }

  /** Whether an acks=all append may begin. */
  get isEnough(): boolean {
    return this.#committed.length >= this.effectiveMinIsr;
  }

  /** `min.insync.replicas`, limited to the replication factor. */
  get effectiveMinIsr(): number {
    const replicaCount = this.#followers.size + 1 - this.#newcomers.length;
    return Math.min(this.#needed, replicaCount);
  }

  isFollower(replicaId: number): boolean {
    return this.#followers.has(replicaId);
  }

  /** The followers in sync whose logs reach from before this offset up to it; the longest first. */
  holdersOf(offset: number): number[] {
    return [...this.#followers]
      .filter(([id]) => this.#committed.includes(id))
      .filter(([, { startOffset, endOffset }]) => startOffset <= offset && offset <= endOffset)
      .toSorted(([, a], [, b]) => b.endOffset - a.endOffset)
      .map(([id]) => id);
  }

  /** Where a follower's log begins; -1 until it has fetched in this leader epoch. */
  startOffsetOf(replicaId: number): number {
    return this.#followers.get(replicaId)?.startOffset ?? -1;
  }

  /** A follower asks for more, and so says what it has. `leaderEndOffset` is what counts here. */
  fetched(fetch: FollowerFetch, leaderEndOffset: number): void {
    const follower = this.#followers.get(fetch.replicaId);
    if (follower === undefined) return;
    const { offset, brokerEpoch, nowMs } = fetch;
    follower.keepsUp = brokerEpoch === follower.brokerEpoch && offset >= follower.leaderEndOffset;
    if (offset >= leaderEndOffset) follower.caughtUpMs = Math.max(follower.caughtUpMs, nowMs);
    else if (offset >= follower.leaderEndOffset) {
      // It has what the leader had at its last fetch: it was caught up then.
      follower.caughtUpMs = Math.max(follower.caughtUpMs, follower.fetchedMs);
    }
    follower.endOffset = offset;
    follower.startOffset = fetch.startOffset ?? -1;
    follower.brokerEpoch = brokerEpoch;
    follower.fetchedMs = nowMs;
    follower.receivedMs = fetch.receivedMs ?? nowMs;
    follower.isCandidate = follower.receivedMs > follower.receivedBeforeLeavingMs;
    follower.leaderEndOffset = leaderEndOffset;
  }

  /** Whether each follower that counts has sent a Fetch after this time: none led by then. */
  allFollowAfter(timeMs: number): boolean {
    return [...this.#followers].every(
      ([id, { receivedMs }]) => receivedMs > timeMs || !this.counts(id),
    );
  }

  /** How far the high watermark may rise, given the leader's own end; undefined: not at all. */
  highWatermark(ownEndOffset: number): number | undefined {
    if (this.#followers.size === 0) return ownEndOffset;
    if (!this.isEnough) return undefined;
    let lowest = ownEndOffset;
    for (const [id, { endOffset }] of this.#followers) {
      if (this.counts(id)) lowest = Math.min(lowest, endOffset);
    }
    return lowest < 0 ? undefined : lowest;
  }

  /** The ISR that the controller should write down; undefined when it is right, or asked for. */
  change(at: LeaderView): readonly WantedReplica[] | undefined {
    this.#noteAwaited(at);
    if (this.#wanted !== undefined) return undefined;
    const wanted: WantedReplica[] = [at.own];
    for (const [id, follower] of this.#followers) {
      const broker = at.broker(id);
      const isCaughtUp =
        follower.endOffset === at.leaderEndOffset ||
        at.nowMs - follower.caughtUpMs <= at.lagTimeMaxMs;
      // Below min.insync.replicas the high watermark stands still, so reaching it is not enough.
      if (isCaughtUp && (this.#committed.includes(id) || this.#mayJoin(follower, broker, at))) {
        wanted.push({ brokerId: id, brokerEpoch: broker?.epoch ?? -1 });
      }
      follower.isCandidate = false;
    }
    const isSame =
      wanted.length === this.#committed.length &&
      wanted.every(({ brokerId }) => this.#committed.includes(brokerId));
    return isSame ? undefined : wanted;
  }

  /** The controller is asked for this ISR. */
  asked(wanted: readonly WantedReplica[]): void {
    this.#wanted = wanted;
  }

  /** The controller has refused, and the committed ISR stands. */
  refused(): void {
    this.#wanted = undefined;
  }

  #noteAwaited(at: LeaderView): void {
    for (const [id, follower] of this.#followers) {
      const isRecent = follower.keepsUp && at.nowMs - follower.caughtUpMs <= at.lagTimeMaxMs;
      follower.isAwaited =
        isRecent && !this.#committed.includes(id) && isPresent(follower, at.broker(id));
    }
  }

  #mayJoin(follower: Follower, broker: ReplicaBroker | undefined, at: LeaderView): boolean {
    const isFetching = follower.isCandidate && at.nowMs - follower.receivedMs <= at.lagTimeMaxMs;
    if (!isFetching || at.leaderEndOffset < at.highWatermark) return false;
    const hasAll = follower.endOffset >= Math.max(at.highWatermark, this.#epochStartOffset);
    return hasAll && isPresent(follower, broker);
  }

  /** Whether the high watermark waits for a follower. */
  counts(id: number): boolean {
    return (
      this.#committed.includes(id) ||
      this.#followers.get(id)?.isAwaited === true ||
      (this.#wanted?.some(({ brokerId }) => brokerId === id) ?? false)
    );
  }
}

/** Whether the follower's last fetch came from the present life of an active broker. */
function isPresent({ brokerEpoch }: Follower, broker: ReplicaBroker | undefined): boolean {
  return broker?.isActive === true && brokerEpoch === broker.epoch;
}
