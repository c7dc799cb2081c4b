/**
 * The leader's state for its followers, and the rules for the ISR and the high watermark. It
 * corresponds to the leader side of Kafka's `Partition`, without any I/O.
 *
 *   fetch at offset N   the follower has all records before N, and has synced them if
 *                       naru.acks.all.flush=disk
 *   committed ISR       the ISR in the cluster metadata
 *   maximal ISR         the committed ISR plus the replicas in a pending AlterPartition request
 *
 * Invariants:
 *   - the high watermark never exceeds the log end offset of any member of the maximal ISR
 *   - the high watermark does not advance while the ISR is below min.insync.replicas (KIP-966)
 *   - a replica joins only by fetching with its current broker epoch, in the current leader epoch
 *   - a removed replica rejoins only through a fetch that was received after its removal
 *   - no replica joins while the leader has unsynced records below the high watermark, which can
 *     happen if it was the only replica
 */
import type { PartitionImage } from "../metadata/partition-image.ts";

/** The fields of a broker's registration that affect ISR membership. */
export interface ReplicaBroker {
  readonly epoch: number;
  /** Neither fenced nor shutting down. */
  readonly isActive: boolean;
}

/** A Fetch request from a follower. */
export interface FollowerFetch {
  readonly replicaId: number;
  /** The fetch offset. The follower has all records before it. */
  readonly offset: number;
  /** The follower's log start offset. */
  readonly startOffset?: number;
  /** The follower's broker epoch, which changes when the broker restarts. */
  readonly brokerEpoch: number;
  readonly nowMs: number;
  /** When the request was received, before any long-poll wait. Defaults to `nowMs`. */
  readonly receivedMs?: number;
}

/** When a fetch session was last read, and when its last request was received. */
export interface FetchTimes {
  readonly fetchedMs: number;
  readonly receivedMs: number;
}

export interface WantedReplica {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** The leader state against which followers are evaluated. */
interface LeaderView {
  readonly nowMs: number;
  readonly highWatermark: number;
  readonly leaderEndOffset: number;
  readonly lagTimeMaxMs: number;
  readonly own: WantedReplica;
  broker(id: number): ReplicaBroker | undefined;
}

interface Follower {
  /** The follower's log end offset, or -1 until it has fetched in this leader epoch. */
  endOffset: number;
  startOffset: number;
  brokerEpoch: number;
  /** The last time at which the follower was caught up with the leader. */
  caughtUpMs: number;
  fetchedMs: number;
  /** When the follower's last request was received. */
  receivedMs: number;
  /**
   * `receivedMs` at removal from the ISR. That request may still be pending, and must not re-add
   * it.
   */
  receivedBeforeLeavingMs: number;
  /** Whether the follower has fetched since it left the ISR and since the last ISR evaluation. */
  isCandidate: boolean;
  /** The leader's end offset at the follower's last fetch. */
  leaderEndOffset: number;
  /** Whether the last fetch offset reached the leader's end offset as of the previous fetch. */
  keepsUp: boolean;
  /**
   * Whether the high watermark waits for this follower although it is outside the ISR. Otherwise it
   * might never reach the high watermark under steady load.
   */
  isAwaited: boolean;
  /** The times of the follower's fetch session, while the partition is idle in it. */
  idleIn: FetchTimes | undefined;
}

export class InSyncReplicas {
  readonly #nodeId: number;
  readonly #followers = new Map<number, Follower>();
  #committed: readonly number[] = [];
  /** The ISR of the pending AlterPartition request. */
  #proposed: readonly WantedReplica[] | undefined;
  #epochStartOffset = 0;
  #needed = 1;
  /** Replicas that a reassignment adds, and that cannot be elected yet. */
  #newcomers: readonly number[] = [];

  constructor(nodeId: number) {
    this.#nodeId = nodeId;
  }

  /** Whether the partition has no followers. */
  get isAlone(): boolean {
    return this.#followers.size === 0;
  }

  /** The log end offset when this leader was elected. */
  get epochStartOffset(): number {
    return this.#epochStartOffset;
  }

  get isChanging(): boolean {
    return this.#proposed !== undefined;
  }

  /** Applies the partition's metadata. A new leader epoch resets the state of all followers. */
  applyMetadata(
    { replicas, isr }: Pick<PartitionImage, "replicas" | "isr">,
    epoch?: { readonly startOffset: number; readonly nowMs: number },
  ): void {
    this.#countIdleFetches();
    for (const [id, follower] of this.#followers) {
      if (!this.#committed.includes(id) || isr.includes(id)) continue;
      follower.receivedBeforeLeavingMs = follower.receivedMs;
      follower.isCandidate = false;
    }
    this.#committed = isr;
    this.#newcomers = this.#newcomers.filter((id) => !isr.includes(id));
    this.#proposed = undefined;
    if (epoch !== undefined) {
      this.#epochStartOffset = epoch.startOffset;
      this.#followers.clear();
    }
    const followers = replicas.filter((id) => id !== this.#nodeId);
    for (const id of this.#followers.keys())
      if (!followers.includes(id)) this.#followers.delete(id);
    for (const id of followers) {
      if (this.#followers.has(id)) continue;
      // An in-sync follower gets a full replica.lag.time.max.ms to send its first fetch.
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
        idleIn: undefined,
      };
      this.#followers.set(id, { ...nothing, caughtUpMs });
    }
  }

  /**
   * Records the replicas that a reassignment is still adding. They do not raise the effective
   * minimum ISR, or a single-replica partition would reject acks=all during the whole reassignment.
   */
  setAdding({ adding, isr, elr }: Pick<PartitionImage, "adding" | "isr" | "elr">): void {
    this.#newcomers = adding.filter((id) => !isr.includes(id) && !elr.includes(id));
  }

  setMinInsync(count: number): void {
    this.#needed = count;
  }

  /** Whether the ISR is large enough to accept acks=all appends. */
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

  /** Returns the in-sync followers whose logs cover `offset`, by descending log end offset. */
  holdersOf(offset: number): number[] {
    return [...this.#followers]
      .filter(([id]) => this.#committed.includes(id))
      .filter(([, { startOffset, endOffset }]) => startOffset <= offset && offset <= endOffset)
      .toSorted(([, a], [, b]) => b.endOffset - a.endOffset)
      .map(([id]) => id);
  }

  /** Returns a follower's log start offset, or -1 until it has fetched in this leader epoch. */
  startOffsetOf(replicaId: number): number {
    return this.#followers.get(replicaId)?.startOffset ?? -1;
  }

  /** Records a follower's fetch. `leaderEndOffset` is the leader's `effectiveEndOffset`. */
  fetched(fetch: FollowerFetch, leaderEndOffset: number): void {
    const follower = this.#followers.get(fetch.replicaId);
    if (follower === undefined) return;
    const { offset, brokerEpoch, nowMs } = fetch;
    follower.keepsUp = brokerEpoch === follower.brokerEpoch && offset >= follower.leaderEndOffset;
    if (offset >= leaderEndOffset) follower.caughtUpMs = Math.max(follower.caughtUpMs, nowMs);
    else if (offset >= follower.leaderEndOffset) {
      // The follower has reached the leader's end offset of its previous fetch, so it was caught up
      // then.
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

  /**
   * Counts each later fetch of a session as a repetition of the follower's last fetch, without
   * calls to `fetched`. Returns false unless the follower is in the ISR and has every record.
   */
  startIdling(replicaId: number, session: FetchTimes): boolean {
    const follower = this.#followers.get(replicaId);
    if (follower === undefined || !this.#committed.includes(replicaId)) return false;
    if (!follower.keepsUp || follower.endOffset !== follower.leaderEndOffset) return false;

    follower.idleIn = session;
    return true;
  }

  stopIdling(replicaId: number): void {
    this.#countIdleFetches();
    const follower = this.#followers.get(replicaId);
    if (follower !== undefined) follower.idleIn = undefined;
  }

  isIdle(replicaId: number): boolean {
    return this.#followers.get(replicaId)?.idleIn !== undefined;
  }

  #countIdleFetches(): void {
    for (const follower of this.#followers.values()) {
      if (follower.idleIn === undefined) continue;
      follower.caughtUpMs = follower.fetchedMs = follower.idleIn.fetchedMs;
      follower.receivedMs = follower.idleIn.receivedMs;
    }
  }

  /**
   * Returns whether every follower that the high watermark waits for has fetched after `timeMs`. If
   * so, none of them had become the leader by then.
   */
  allFetchedAfter(timeMs: number): boolean {
    this.#countIdleFetches();
    return [...this.#followers].every(
      ([id, { receivedMs }]) => receivedMs > timeMs || !this.counts(id),
    );
  }

  /** Returns the upper bound for the high watermark, or undefined if it must not advance. */
  highWatermark(ownEndOffset: number): number | undefined {
    if (this.#followers.size === 0) return ownEndOffset;
    if (!this.isEnough) return undefined;
    let lowest = ownEndOffset;
    for (const [id, { endOffset }] of this.#followers) {
      if (this.counts(id)) lowest = Math.min(lowest, endOffset);
    }
    return lowest < 0 ? undefined : lowest;
  }

  /** Returns the ISR to propose, or undefined if it is unchanged or a proposal is pending. */
  change(at: LeaderView): readonly WantedReplica[] | undefined {
    this.#countIdleFetches();
    this.#noteAwaited(at);
    if (this.#proposed !== undefined) return undefined;
    const wanted: WantedReplica[] = [at.own];
    for (const [id, follower] of this.#followers) {
      const broker = at.broker(id);
      const isCaughtUp =
        follower.endOffset === at.leaderEndOffset ||
        at.nowMs - follower.caughtUpMs <= at.lagTimeMaxMs;
      // Below min.insync.replicas the high watermark does not advance, so reaching it is not
      // enough.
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

  /** Records that this ISR has been proposed to the controller. */
  proposed(wanted: readonly WantedReplica[]): void {
    this.#proposed = wanted;
  }

  /** Clears the pending proposal after the controller has rejected it. */
  rejected(): void {
    this.#proposed = undefined;
  }

  #noteAwaited(at: LeaderView): void {
    for (const [id, follower] of this.#followers) {
      const isRecent = follower.keepsUp && at.nowMs - follower.caughtUpMs <= at.lagTimeMaxMs;
      follower.isAwaited =
        isRecent && !this.#committed.includes(id) && hasCurrentEpoch(follower, at.broker(id));
    }
  }

  #mayJoin(follower: Follower, broker: ReplicaBroker | undefined, at: LeaderView): boolean {
    const isFetching = follower.isCandidate && at.nowMs - follower.receivedMs <= at.lagTimeMaxMs;
    if (!isFetching || at.leaderEndOffset < at.highWatermark) return false;
    const hasAll = follower.endOffset >= Math.max(at.highWatermark, this.#epochStartOffset);
    return hasAll && hasCurrentEpoch(follower, broker);
  }

  /** Whether the high watermark waits for a follower. */
  counts(id: number): boolean {
    return (
      this.#committed.includes(id) ||
      this.#followers.get(id)?.isAwaited === true ||
      (this.#proposed?.some(({ brokerId }) => brokerId === id) ?? false)
    );
  }
}

/** Returns whether the follower's broker is active, and last fetched with its current epoch. */
function hasCurrentEpoch({ brokerEpoch }: Follower, broker: ReplicaBroker | undefined): boolean {
  return broker?.isActive === true && brokerEpoch === broker.epoch;
}
