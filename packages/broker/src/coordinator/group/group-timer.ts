import type { Group } from "./group.ts";

/** The timers of a shard of `__consumer_offsets`. */
export type GroupTimer =
  /**
   * The session of a member expires, or that of a pending member id that was never used to join.
   */
  | { readonly kind: "session"; readonly groupId: string; readonly memberId: string }
  /** Completes pending joins, despite missing members or uninitialized share partitions. */
  | { readonly kind: "join"; readonly groupId: string }
  /**
   * The initial rebalance delay ends. It is extended by up to `remainingMs` if members have joined.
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
  /** A classic member of a consumer group has not rejoined in time. */
  | { readonly kind: "member-join"; readonly groupId: string; readonly memberId: string }
  /** A classic member of a consumer group has joined, and has not sent SyncGroup in time. */
  | { readonly kind: "member-sync"; readonly groupId: string; readonly memberId: string }
  /** Starts or continues matching a consumer group's patterns against the topics. */
  | { readonly kind: "resolve-patterns"; readonly groupId: string }
  /** A share group retries the initialization of its partitions. */
  | { readonly kind: "initialize"; readonly groupId: string }
  /** Starts a pass over all groups, or continues one with the `remaining` groups. */
  | { readonly kind: "expire-offsets"; readonly remaining?: IterableIterator<Group> };

export interface RevocationTimer {
  readonly kind: "revocation";
  readonly groupId: string;
  readonly memberId: string;
  /** The member epoch when the timer was armed. The timer is ignored if the epoch has changed. */
  readonly memberEpoch: number;
}

/** Separates the parts of a key. No group id or member id contains it in practice. */
const SEPARATOR = "\u0000";

/** Builds the keys that identify timers, for replacing and cancelling them. */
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
