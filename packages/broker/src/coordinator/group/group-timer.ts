import type { Group } from "./group.ts";

/** The timers of a shard of `__consumer_offsets`. */
export type GroupTimer =
  /**
   * A member's session expires, or that of a new member which has its id and has not joined with
   * it.
   */
  | { readonly kind: "session"; readonly groupId: string; readonly memberId: string }
  /** The waiting joins complete, without the missing members or uninitialized partitions. */
  | { readonly kind: "join"; readonly groupId: string }
  /**
   * The first rebalance of an empty group waits again if members have joined; `remainingMs` is the
   * time left for that.
   */
  | {
      readonly kind: "initial-join";
      readonly groupId: string;
      readonly delayMs: number;
      readonly remainingMs: number;
    }
  /** Members that have not sent SyncGroup are removed. */
  | { readonly kind: "sync"; readonly groupId: string; readonly generationId: number }
  /** A member of a consumer group has not revoked its partitions in time. */
  | RevocationTimer
  /** A classic member of a consumer group has not joined again in time. */
  | { readonly kind: "member-join"; readonly groupId: string; readonly memberId: string }
  /** A classic member of a consumer group has joined, and has not sent SyncGroup in time. */
  | { readonly kind: "member-sync"; readonly groupId: string; readonly memberId: string }
  /** Looks for the topics that match the patterns of a consumer group. */
  | { readonly kind: "resolve-patterns"; readonly groupId: string }
  /** A share group retries the initialization of its partitions. */
  | { readonly kind: "initialize"; readonly groupId: string }
  /** Starts a pass over all groups, or continues one with the `remaining` groups. */
  | { readonly kind: "expire-offsets"; readonly remaining?: IterableIterator<Group> };

export interface RevocationTimer {
  readonly kind: "revocation";
  readonly groupId: string;
  readonly memberId: string;
  /**
   * The member's epoch when the timer was armed. The timer has no effect when the epoch has
   * changed.
   */
  readonly memberEpoch: number;
}

/** Separates the parts of a key. No group id or member id contains it in practice. */
const SEPARATOR = "\u0000";

/** The keys by which timers are replaced and cancelled. */
export const timerKeys = {
  session: (groupId: string, memberId: string): string =>
    ["session", groupId, memberId].join(SEPARATOR),
  join: (groupId: string): string => ["join", groupId].join(SEPARATOR),
  sync: (groupId: string): string => ["sync", groupId].join(SEPARATOR),
  revocation: (groupId: string, memberId: string): string =>
    ["revocation", groupId, memberId].join(SEPARATOR),
  memberJoin: (groupId: string, memberId: string): string =>
    ["member-join", groupId, memberId].join(SEPARATOR),
  memberSync: (groupId: string, memberId: string): string =>
    ["member-sync", groupId, memberId].join(SEPARATOR),
  resolvePatterns: (groupId: string): string => ["resolve-patterns", groupId].join(SEPARATOR),
  initialize: (groupId: string): string => ["initialize", groupId].join(SEPARATOR),
  expireOffsets: "expire-offsets",
} as const;
