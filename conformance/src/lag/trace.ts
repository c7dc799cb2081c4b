/**
 * A trace holds what a broker knew about one group and its topics over time. It has no result of
 * the monitor, so it stays valid when the rules change. Times are in ms since the recording began.
 */
import * as fs from "node:fs";
import * as path from "node:path";
import { gzipSync, gunzipSync } from "node:zlib";
import type { GroupMember } from "@naru/client/tools";

/** The changes of a value, oldest first. */
export type Timeline<Value> = [timeMs: number, value: Value][];

export interface PartitionTrace {
  readonly topic: string;
  readonly partition: number;
  /** The record count of each batch. Zero is a transaction marker, which takes one offset. */
  readonly batches: Timeline<number>;
  readonly startOffset: Timeline<number>;
  /** The first offset of an open transaction, or null. */
  readonly unstableOffset: Timeline<number | null>;
  /** Every commit. Null is a deleted offset. */
  readonly commits: Timeline<number | null>;
}

export interface DescribedGroup {
  readonly type: string;
  readonly state: string;
  readonly members: Pick<GroupMember, "memberId" | "clientId" | "host" | "assignment">[];
}

export interface Trace {
  readonly groupId: string;
  readonly partitions: PartitionTrace[];
  readonly descriptions: Timeline<DescribedGroup>;
  /** The group's other records in `__consumer_offsets`, as hexadecimal keys and values. */
  readonly groupRecords: Timeline<[key: string, value: string | null]>;
  readonly topicConfigs: Timeline<Readonly<Record<string, string>>>;
}

/** The minutes at which each situation's fault begins, its fix is applied, and its trace ends. */
export const FAULT_MINUTE = 2;
export const FIX_MINUTE = 16;
export const END_MINUTE = 22;

export function valueAt<Value>(timeline: Timeline<Value>, timeMs: number): Value | undefined {
  return timeline.findLast(([changedMs]) => changedMs <= timeMs)?.[1];
}

function fileOf(groupId: string): string {
  return path.join(import.meta.dirname, "../../golden/lag-traces", `${groupId}.json.gz`);
}

export function readTrace(groupId: string): Trace {
  return JSON.parse(gunzipSync(fs.readFileSync(fileOf(groupId))).toString()) as Trace;
}

export function writeTrace(trace: Trace): void {
  fs.writeFileSync(fileOf(trace.groupId), gzipSync(JSON.stringify(trace)));
}
