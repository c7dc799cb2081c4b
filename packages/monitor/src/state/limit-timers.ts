/** The timers of a group that can alert, by partition name. They are stored as JSON. */
export interface LimitTimers {
  /** Whether the group has qualified for the default limit. It then keeps that limit. */
  keepsDefault: boolean;
  /** The last poll that returned the group's offsets, or 0. */
  polledMs: number;
  backlogs: Record<string, Backlog>;
  /** Since when a partition or the coordinator is offline or below `min.insync.replicas`. */
  unreadableSinceMs: Record<string, number>;
  /** When the limit is exceeded if nothing changes. Undefined if no timer runs. */
  dueMs?: number | undefined;
  /** The last poll at which the limit was exceeded, or 0. */
  exceededMs: number;
  /** The last poll at which a record had waited for the limit, if there was one. */
  waitExceededMs?: number;
}

/** The uncommitted records of one partition. */
export interface Backlog {
  /** The offset of the oldest one. */
  readonly offset: number;
  /** Oldest first. The first checkpoint dates the oldest record. */
  readonly checkpoints: readonly Checkpoint[];
}

/** All records below `endOffset` had arrived by `timeMs`. */
export interface Checkpoint {
  readonly endOffset: number;
  readonly timeMs: number;
  /** Set at a monitor's first poll of the group: the previous monitor's last one, or 0. */
  readonly unobservedSinceMs?: number;
}

export function newLimitTimers(): LimitTimers {
  return { keepsDefault: false, polledMs: 0, backlogs: {}, unreadableSinceMs: {}, exceededMs: 0 };
}
