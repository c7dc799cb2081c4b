import {
  decodeIsolatedProgress,
  encodeIsolatedProgress,
  type IsolatedProgress,
} from "../../consumer/isolated-keys-metadata.ts";
import {
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  isOfDeletedTopic,
  leaderEpochOfRanges,
  type OffsetRange,
} from "../../consumer/offset-metadata.ts";

/** The consequences of a partition's new offset. Counts include markers and compacted offsets. */
export interface ResetEffect {
  /** The offset metadata to commit, with the records that stay completed. */
  readonly metadata: string;
  /** The number of unprocessed records that the group will not receive. */
  readonly skippedCount: number;
  /** The number of processed records that the group will receive again. */
  readonly reprocessedCount: number;
  /** Whether the counts are only upper bounds, because the commit does not list each record. */
  readonly isUpperBound: boolean;
}

/** A new offset, and the log that it is in. */
interface Move {
  readonly offset: number;
  readonly startOffset: number;
  readonly endOffset: number;
}

interface Commit {
  readonly offset: number;
  readonly metadata?: string | null;
}

type TopicIds = Parameters<typeof isOfDeletedTopic>[1];

/** Returns the effect on a consumer group. Without a commit, no record counts as processed. */
export function consumerResetEffect(
  { offset, startOffset, endOffset }: Move,
  commit: Commit | undefined,
  { ids, keepsCompleted }: { readonly ids: TopicIds; readonly keepsCompleted: boolean },
): ResetEffect {
  const isValid = commit !== undefined && !isOfDeletedTopic(commit, ids);
  const validCommit = isValid ? commit : { offset: startOffset };
  const before = progressOf(validCommit, ids);
  const ahead = { from: offset, to: endOffset };
  const metadata = keepsCompleted ? metadataWithin(ahead, before, ids) : "";
  const after = progressOf({ offset, metadata }, ids);

  // Only the log shows which records belong to isolated keys, so any of them may be unprocessed.
  const hasKeys = before.keys.length > 0;
  const behind = { from: Math.max(startOffset, validCommit.offset), to: offset };
  const skippedCount = sizeOf([behind]) - (hasKeys ? 0 : processedCount(before, behind));
  const reprocessedCount = hasKeys
    ? readCount(before, ahead) - readCount(after, ahead)
    : processedCount(before, ahead) - processedCount(after, ahead);

  const isUpperBound = hasKeys && skippedCount + reprocessedCount > 0;
  return { metadata, skippedCount, reprocessedCount, isUpperBound };
}

/** Returns the effect on a share group, which reports only the number of unfinished records. */
export function shareResetEffect(
  { offset, startOffset, endOffset }: Move,
  stored: { readonly offset: number; readonly lag?: number } | undefined,
): ResetEffect {
  const from = Math.min(endOffset, Math.max(startOffset, stored?.offset ?? 0));
  const { lag = -1 } = stored ?? {};
  const unfinishedCount = lag < 0 ? endOffset - from : Math.min(lag, endOffset - from);
  const finishedCount = endOffset - from - unfinishedCount;

  return {
    metadata: "",
    skippedCount: Math.min(unfinishedCount, Math.max(0, offset - from)),
    reprocessedCount: Math.max(0, from - offset) + Math.min(finishedCount, endOffset - offset),
    isUpperBound: from < offset && offset < endOffset && finishedCount > 0 && unfinishedCount > 0,
  };
}

function progressOf({ offset, metadata }: Commit, { topicId }: TopicIds): IsolatedProgress {
  return (
    decodeIsolatedProgress(offset, metadata, topicId) ?? {
      offset,
      leaderEpoch: -1,
      done: decodeOffsetMetadata(offset, metadata),
      doneEpoch: leaderEpochOfRanges(metadata),
      keys: [],
    }
  );
}

/** Encodes the part of the progress that is in a range, for a commit at the start of that range. */
function metadataWithin(
  range: OffsetRange,
  progress: IsolatedProgress,
  { topicId }: TopicIds,
): string {
  if (readCount(progress, range) === 0) return "";

  const clamp = (offset: number): number => Math.min(range.to, Math.max(range.from, offset));
  const { doneEpoch } = progress;
  const done = rangesWithin(range, progress.done);
  if (progress.keys.length === 0)
    return encodeOffsetMetadata(range.from, done, undefined, doneEpoch);

  const offset = clamp(progress.offset);
  const leaderEpoch = offset === progress.offset ? progress.leaderEpoch : -1;
  const keys = progress.keys.map((key) => ({ ...key, offset: clamp(key.offset) }));
  return encodeIsolatedProgress({ offset, leaderEpoch, done, doneEpoch, keys }, topicId).metadata;
}

function processedCount({ offset, done }: IsolatedProgress, range: OffsetRange): number {
  return sizeOf(rangesWithin(range, [{ from: 0, to: offset }, ...done]));
}

/** Returns the number of offsets in the range, up to the last one that may be processed. */
function readCount({ offset, done }: IsolatedProgress, range: OffsetRange): number {
  return sizeOf(rangesWithin(range, [{ from: 0, to: done.at(-1)?.to ?? offset }]));
}

function rangesWithin(outer: OffsetRange, ranges: readonly OffsetRange[]): OffsetRange[] {
  return ranges
    .map(({ from, to }) => ({ from: Math.max(from, outer.from), to: Math.min(to, outer.to) }))
    .filter(({ from, to }) => from < to);
}

function sizeOf(ranges: readonly OffsetRange[]): number {
  return ranges.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0);
}
