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

export interface IsrMember {
  readonly brokerId: number;
  readonly brokerEpoch: number;
}

/** The leader state against which followers are evaluated. */
interface LeaderView {
  readonly nowMs: number;
  readonly highWatermark: number;
  readonly leaderEndOffset: number;
  readonly lagTimeMaxMs: number;
  readonly leader: IsrMember;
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
  limitsHighWatermark: boolean;
  /** The times of the follower's fetch session, while the partition is idle in it. */
  idleSessionTimes: FetchTimes | undefined;
}

export class InSyncReplicas {
  readonly #nodeId: number;
  readonly #followers = new Map<number, Follower>();
  #committedIsr: readonly number[] = [];
  /** The ISR of the pending AlterPartition request. */
  #proposedIsr: readonly IsrMember[] | undefined;
  #epochStartOffset = 0;
  #minIsr = 1;
  /** Replicas that a reassignment adds, and that cannot be elected yet. */
  #addingReplicas: readonly number[] = [];

  constructor(nodeId: number) {
    this.#nodeId = nodeId;
  }

  get hasFollowers(): boolean {
    return this.#followers.size > 0;
  }

  /** The log end offset when this leader was elected. */
  get epochStartOffset(): number {
    return this.#epochStartOffset;
  }

  /** Whether an AlterPartition request is pending. */
  get hasProposal(): boolean {
    return this.#proposedIsr !== undefined;
  }

  /** Applies the partition's metadata. A new leader epoch resets the state of all followers. */
  applyMetadata(
    { replicas, isr }: Pick<PartitionImage, "replicas" | "isr">,
    epoch?: { readonly startOffset: number; readonly nowMs: number },
  ): void {
    this.#countIdleFetches();
    for (const [id, follower] of this.#followers) {
      if (!this.#committedIsr.includes(id) || isr.includes(id)) continue;
      follower.receivedBeforeLeavingMs = follower.receivedMs;
      follower.isCandidate = false;
    }

    this.#committedIsr = isr;
    this.#addingReplicas = this.#addingReplicas.filter((id) => !isr.includes(id));
    this.#proposedIsr = undefined;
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
      this.#followers.set(id, newFollower(caughtUpMs));
    }
  }

  /**
   * Records the replicas that a reassignment is still adding. They do not raise the effective
   * minimum ISR, or a single-replica partition would reject acks=all during the whole reassignment.
   */
  setAddingReplicas({ adding, isr, elr }: Pick<PartitionImage, "adding" | "isr" | "elr">): void {
    this.#addingReplicas = adding.filter((id) => !isr.includes(id) && !elr.includes(id));
  }

  setMinIsr(count: number): void {
    this.#minIsr = count;
  }

  /** Whether the ISR is too small to accept acks=all appends. */
  get isUnderMinIsr(): boolean {
    return this.#committedIsr.length < this.effectiveMinIsr;
  }

  /** `min.insync.replicas`, limited to the replication factor. */
  get effectiveMinIsr(): number {
    const replicaCount = this.#followers.size + 1 - this.#addingReplicas.length;
    return Math.min(this.#minIsr, replicaCount);
  }

  isFollower(replicaId: number): boolean {
    return this.#followers.has(replicaId);
  }

  /** Returns the in-sync followers whose logs cover `offset`, by descending log end offset. */
  followersCovering(offset: number): number[] {
    return [...this.#followers]
      .filter(([id]) => this.#committedIsr.includes(id))
      .filter(([, { startOffset, endOffset }]) => startOffset <= offset && offset <= endOffset)
      .toSorted(([, a], [, b]) => b.endOffset - a.endOffset)
      .map(([id]) => id);
  }

  /** Returns a follower's log start offset, or -1 until it has fetched in this leader epoch. */
  startOffsetOf(replicaId: number): number {
    return this.#followers.get(replicaId)?.startOffset ?? -1;
  }

  /** Records a follower's fetch. `leaderEndOffset` is the leader's `effectiveEndOffset`. */
  recordFetch(fetch: FollowerFetch, leaderEndOffset: number): void {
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
   * calls to `recordFetch`. Returns false unless the follower is in the ISR and has every record.
   */
  startIdling(replicaId: number, session: FetchTimes): boolean {
    const follower = this.#followers.get(replicaId);
    if (follower === undefined || !this.#committedIsr.includes(replicaId)) return false;
    if (!follower.keepsUp || follower.endOffset !== follower.leaderEndOffset) return false;

    follower.idleSessionTimes = session;
    return true;
  }

  stopIdling(replicaId: number): void {
    this.#countIdleFetches();
    const follower = this.#followers.get(replicaId);
    if (follower !== undefined) follower.idleSessionTimes = undefined;
  }

  isIdle(replicaId: number): boolean {
    return this.#followers.get(replicaId)?.idleSessionTimes !== undefined;
  }

  #countIdleFetches(): void {
    for (const follower of this.#followers.values()) {
      if (follower.idleSessionTimes === undefined) continue;
      follower.caughtUpMs = follower.fetchedMs = follower.idleSessionTimes.fetchedMs;
      follower.receivedMs = follower.idleSessionTimes.receivedMs;
    }
  }

  /**
   * Returns whether every follower that the high watermark waits for has fetched after `timeMs`. If
   * so, none of them had become the leader by then.
   */
  allFetchedAfter(timeMs: number): boolean {
    this.#countIdleFetches();
    return [...this.#followers].every(
      ([id, { receivedMs }]) => receivedMs > timeMs || !this.highWatermarkWaitsFor(id),
    );
  }

  /** Returns the upper bound for the high watermark, or undefined if it must not advance. */
  highWatermarkLimit(ownEndOffset: number): number | undefined {
    if (this.#followers.size === 0) return ownEndOffset;
    if (this.isUnderMinIsr) return undefined;

    let lowest = ownEndOffset;
    for (const [id, { endOffset }] of this.#followers) {
      if (this.highWatermarkWaitsFor(id)) lowest = Math.min(lowest, endOffset);
    }
    return lowest < 0 ? undefined : lowest;
  }

  /** Returns the ISR to propose, or undefined if it is unchanged or a proposal is pending. */
  evaluate(view: LeaderView): readonly IsrMember[] | undefined {
    this.#countIdleFetches();
    this.#updateWatermarkFollowers(view);
    if (this.#proposedIsr !== undefined) return undefined;

    const isr: IsrMember[] = [view.leader];
    for (const [id, follower] of this.#followers) {
      const broker = view.broker(id);
      const isCaughtUp =
        follower.endOffset === view.leaderEndOffset ||
        view.nowMs - follower.caughtUpMs <= view.lagTimeMaxMs;
      // Below min.insync.replicas the high watermark does not advance, so reaching it is not
      // enough.
      if (
        isCaughtUp &&
        (this.#committedIsr.includes(id) || this.#mayJoin(follower, broker, view))
      ) {
        isr.push({ brokerId: id, brokerEpoch: broker?.epoch ?? -1 });
      }
      follower.isCandidate = false;
    }

    const isUnchanged =
      isr.length === this.#committedIsr.length &&
      isr.every(({ brokerId }) => this.#committedIsr.includes(brokerId));
    return isUnchanged ? undefined : isr;
  }

  /** Records the ISR that is being proposed to the controller. */
  setProposal(isr: readonly IsrMember[]): void {
    this.#proposedIsr = isr;
  }

  clearProposal(): void {
    this.#proposedIsr = undefined;
  }

  #updateWatermarkFollowers(view: LeaderView): void {
    for (const [id, follower] of this.#followers) {
      const isRecent = follower.keepsUp && view.nowMs - follower.caughtUpMs <= view.lagTimeMaxMs;
      follower.limitsHighWatermark =
        isRecent && !this.#committedIsr.includes(id) && hasCurrentEpoch(follower, view.broker(id));
    }
  }

  #mayJoin(follower: Follower, broker: ReplicaBroker | undefined, view: LeaderView): boolean {
    const isFetching =
      follower.isCandidate && view.nowMs - follower.receivedMs <= view.lagTimeMaxMs;
    if (!isFetching || view.leaderEndOffset < view.highWatermark) return false;

    const requiredOffset = Math.max(view.highWatermark, this.#epochStartOffset);
    return follower.endOffset >= requiredOffset && hasCurrentEpoch(follower, broker);
  }

  highWatermarkWaitsFor(id: number): boolean {
    return (
      this.#committedIsr.includes(id) ||
      this.#followers.get(id)?.limitsHighWatermark === true ||
      (this.#proposedIsr?.some(({ brokerId }) => brokerId === id) ?? false)
    );
  }
}

function newFollower(caughtUpMs: number): Follower {
  return {
    endOffset: -1,
    startOffset: -1,
    brokerEpoch: -1,
    caughtUpMs,
    fetchedMs: 0,
    receivedMs: 0,
    receivedBeforeLeavingMs: -1,
    isCandidate: false,
    leaderEndOffset: 0,
    keepsUp: false,
    limitsHighWatermark: false,
    idleSessionTimes: undefined,
  };
}

/** Returns whether the follower's broker is active, and last fetched with its current epoch. */
function hasCurrentEpoch({ brokerEpoch }: Follower, broker: ReplicaBroker | undefined): boolean {
  return broker?.isActive === true && brokerEpoch === broker.epoch;
}
