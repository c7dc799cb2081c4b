import type { RepeatedRequest } from "./repeated-requests.ts";

/** Heartbeat interval of both group protocols while the group rebalances. */
export const HEARTBEAT_MS = 20;
export const STABLE_LIMIT_MS = 30_000;

/** A group in which every member has its final assignment. */
export interface StableGroup {
  /** Time from the first request until the last member had its final assignment. */
  readonly ms: number;
  /** One heartbeat request per member. */
  readonly heartbeats: readonly RepeatedRequest[];
  /** Makes all members leave the group. */
  end(): Promise<void>;
}

export interface GroupSpec {
  readonly groupId: string;
  readonly topic: string;
  readonly partitions: number;
  readonly members: number;
}
