/**
 * One compaction pass over a log, as in Kafka's cleaner. It builds a map of each key's latest
 * offset from the dirty section, and then rewrites the segments from the start of the log with only
 * the retained records.
 *
 * Reading and writing run concurrently with appends, retention and truncation. Only swapping in a
 * cleaned segment is exclusive. The cleaned segment is discarded if its source segments have
 * changed.
 *
 * If the log is large for the free space, a dry run comes first. It decides whether the pass is
 * postponed (`pass-plan.ts`), and finds the segments that need no copy.
 */
import { batchesIn } from "@naru/protocol";
import { isDiskError } from "@naru/runtime";

import { abortedTransactions } from "../aborted-transactions.ts";
import { CLEANED_SUFFIX, SEGMENT_SUFFIXES, offsetFileName } from "../file-names.ts";
import type { LogCore } from "../log-core.ts";
import { Segment } from "../segment.ts";
import { readChunks } from "./batch-chunks.ts";
import { planBatch } from "./batch-plan.ts";
import type { BatchPlan, ProducerLastBatch } from "./batch-plan.ts";
import { filterBatchesJob } from "./clean.job.ts";
import type { CleanableLog } from "./cleanable.ts";
import { CleanedTransactions } from "./cleaned-transactions.ts";
import type { CleaningReport } from "./cleaning-report.ts";
import { KeyMap } from "./key-map.ts";
import { copyBytes, postponementOf, sumOf } from "./pass-plan.ts";
import type { GroupResult, Postponement } from "./pass-plan.ts";
import { areClosedSegments, replaceSegments } from "./replace-segments.ts";
import { groupSegments } from "./segment-groups.ts";
import type { Throttle } from "./throttle.ts";

export interface CleanOptions {
  readonly memoryBytes: number;
  readonly loadFactor: number;
  /** The number of bytes to read at a time. */
  readonly chunkBytes: number;
  readonly throttle: Throttle;
  readonly signal?: AbortSignal;
  /** The size of all compacted logs on the volume. By default, this log is the only one. */
  readonly compactedBytes?: number;
}

export type PassResult = CleaningReport | Postponement;

export interface PassOptions extends CleanOptions {
  readonly cleanable: CleanableLog;
  /** Returns each producer's last batch, excluding staged batches. */
  producerLastBatches(): ReadonlyMap<number, ProducerLastBatch>;
}

/** Thrown if a log has an unreadable batch. The log stays available but is not compacted. */
export class UncleanableError extends Error {
  override readonly name = "UncleanableError";
}

/** Thrown if the log is closed or truncated, or its segments are deleted, during a pass. */
class Interruption extends Error {
  override readonly name = "Interruption";
}

/** Runs one pass. Returns undefined if it was interrupted. Segments already swapped in are kept. */
export async function cleanLog(
  core: LogCore,
  options: PassOptions,
): Promise<PassResult | undefined> {
  const pass = new CleaningPass(core, options);
  try {
    return await pass.run();
  } catch (error) {
    // An interruption can surface as any error, such as a read from a closed file.
    const isInterrupted = error instanceof Interruption || pass.isInterrupted;
    if (isInterrupted && core.failure === undefined) return undefined;
    if (isDiskError(error) && error.code !== "ENOSPC") core.fail(error);
    throw error;
  }
}

/**
 * Returns the modification time of a cleaned segment, from which retention counts. It is just after
 * that of the sources, so that a source that is left in a mixed copy is older than its predecessor.
 */
function cleanedModifiedMs(sources: readonly Segment[]): number {
  const lastWriteMs = sources.reduce((max, { modifiedMs }) => Math.max(max, modifiedMs), 0);
  return sources.length > 1 ? lastWriteMs + 1 : lastWriteMs;
}

class CleaningPass {
  readonly #core: LogCore;
  readonly #options: PassOptions;
  readonly #nowMs: number;
  readonly #truncationCount: number;
  readonly #compactedBytes: number;
  /** The source segments of the current step. */
  #sources: readonly Segment[] = [];
  /** The copy that is being written. Without one, filtering writes nothing. */
  #cleanedSegment: Segment | undefined;
  #claimedBytes = 0;
  readonly #transactions = new CleanedTransactions((transaction) => {
    this.#cleanedSegment?.transactionIndex.append(transaction);
  });

  constructor(core: LogCore, options: PassOptions) {
    this.#core = core;
    this.#options = options;
    this.#truncationCount = core.truncationCount;
    this.#compactedBytes = options.compactedBytes ?? core.segments.sizeBytes;
    this.#nowMs = core.parts.runtime.clock.nowMs();
  }

  /**
   * Whether the log has changed, so that this pass must abort. Also checked after an error, which
   * may have been caused by a closed file.
   */
  get isInterrupted(): boolean {
    const { isClosed, isTruncating, failure, truncationCount } = this.#core;
    if (isClosed || isTruncating || failure !== undefined) return true;
    if (truncationCount !== this.#truncationCount) return true;
    if (this.#options.signal?.aborted === true) return true;
    return this.#sources.length > 0 && !areClosedSegments(this.#core, this.#sources);
  }

  async run(): Promise<PassResult> {
    const { clock } = this.#core.parts.runtime;
    const startedMs = clock.monotonicMs();
    const { firstDirtyOffset: startOffset } = this.#options.cleanable;
    const map = await this.#buildMap();
    const endOffset = map.latestOffset + 1;
    const segments = this.#segmentsBelow(endOffset);
    const groups = groupSegments(segments, {
      segmentBytes: this.#core.segmentBytesMax,
      indexBytes: this.#core.config.segmentIndexBytes,
      endOffset: this.#options.cleanable.endOffset,
    });

    const results = await this.#cleanGroups(groups, map);
    if ("reason" in results) return results;

    this.#core.cleanedOffset = endOffset;
    return {
      startOffset,
      endOffset,
      segmentsBefore: segments.length,
      segmentsAfter: groups.length,
      bytesBefore: sumOf(results, "bytesBefore"),
      bytesAfter: sumOf(results, "bytesAfter"),
      recordsBefore: sumOf(results, "recordsBefore"),
      recordsAfter: sumOf(results, "recordsAfter"),
      keylessCount: sumOf(results, "keylessCount"),
      keys: map.state.count,
      elapsedMs: clock.monotonicMs() - startedMs,
    };
  }

  async #buildMap(): Promise<KeyMap> {
    const core = this.#core;
    const { cleanable } = this.#options;
    const { firstDirtyOffset: startOffset, endOffset } = cleanable;
    const { decompressedBatchBytesMax, runtime } = core.parts;
    const map = new KeyMap(runtime.workers, { ...this.#options, decompressedBatchBytesMax });
    map.latestOffset = startOffset - 1;

    const transactions = new CleanedTransactions();
    transactions.add(abortedTransactions(core.segments, { startOffset, endOffset }));

    const dirty = core.segments.all.slice(core.segments.indexAt(startOffset), this.#endIndex());
    this.#sources = dirty;
    for (const [index, segment] of dirty.entries()) {
      await this.#mapSegment(segment, map, transactions);
      if (map.isFull) break;
      // Advance to the segment's end, even if an earlier pass removed its last records.
      map.latestOffset = (dirty[index + 1]?.baseOffset ?? endOffset) - 1;
    }

    this.#sources = [];
    return map;
  }

  async #mapSegment(
    segment: Segment,
    map: KeyMap,
    transactions: CleanedTransactions,
  ): Promise<void> {
    const { chunkBytes, cleanable } = this.#options;
    const startOffset = cleanable.firstDirtyOffset;
    const from = segment.locate(startOffset)?.position ?? segment.sizeBytes;

    for await (const { bytes, readError } of readChunks(segment, { from, chunkBytes })) {
      this.#checkInterrupted(readError);

      const indexFlags: number[] = [];
      let records = 0;
      for (const batch of batchesIn(bytes)) {
        const hasKeys = !transactions.isDiscarded(batch) && !batch.isControl;
        indexFlags.push(hasKeys ? 1 : 0);
        if (hasKeys) records += batch.count;
      }

      const readBytes = bytes.length;
      this.#checkInterrupted(
        await map.add(bytes, { indexFlags: Uint8Array.from(indexFlags), records, startOffset }),
      );
      await this.#options.throttle.acquire(readBytes, this.#options.signal);
      this.#checkInterrupted();
      if (map.isFull) return;
    }
  }

  async #cleanGroups(
    groups: readonly Segment[][],
    map: KeyMap,
  ): Promise<GroupResult[] | Postponement> {
    const { reserve } = this.#core.parts;
    const results: GroupResult[] = [];
    if (reserve === undefined || this.#core.segments.sizeBytes < reserve.uncompactedBytesMax) {
      for (const group of groups) results.push(await this.#cleanGroup(group, map));
      return results;
    }

    const dryRun = new CleanedTransactions();
    for (const group of groups) results.push(await this.#filterGroup(group, map, dryRun));

    // The records beyond a full map can be examined only after this pass.
    const isRequired = this.#options.cleanable.isDue || map.isFull;
    const sizeFraction = sumOf(results, "bytesBefore") / Math.max(1, this.#compactedBytes);
    const postponement = postponementOf(results, reserve, { isRequired, sizeFraction });
    if (postponement !== undefined) return postponement;

    for (const [index, group] of groups.entries()) {
      const expected = results[index]!;
      if (expected.isChanged) {
        const neededBytes = copyBytes(expected);
        if (neededBytes > reserve.copyBytesMax) return { reason: "does-not-fit", neededBytes };
        results[index] = await this.#cleanGroup(group, map);
      } else if (expected.hasTransactions) {
        // A marker in a later segment must be kept while its transaction has records here.
        await this.#filterGroup(group, map, this.#transactions);
      }
    }
    return results;
  }

  async #cleanGroup(group: readonly Segment[], map: KeyMap): Promise<GroupResult> {
    const core = this.#core;
    this.#sources = group;
    this.#checkInterrupted();
    const cleaned = Segment.create(core.parts.context, group[0]!.baseOffset, CLEANED_SUFFIX);
    this.#cleanedSegment = cleaned;
    this.#claimedBytes = 0;
    let isSwappedIn = false;

    try {
      const result = await this.#filterGroup(group, map, this.#transactions);
      cleaned.seal();
      cleaned.file.setModifiedTime(cleanedModifiedMs(group));
      await cleaned.sync({ indexes: true });
      this.#checkInterrupted();
      await core.syncDirectory();

      // From here on `replaceSegments` checks that the segments have not changed.
      this.#sources = [];
      isSwappedIn = await replaceSegments(core, {
        old: group,
        cleaned,
        // The replaced segments of many small logs must not add up to a shortage of space.
        needsSpace: this.#compactedBytes >= (core.parts.reserve?.uncompactedBytesMax ?? Infinity),
        isStillValid: () => !this.isInterrupted,
      });
      if (!isSwappedIn) throw new Interruption("The segments have changed.");
      return result;
    } finally {
      this.#cleanedSegment = undefined;
      try {
        if (!isSwappedIn) await this.#discard(cleaned);
      } finally {
        core.parts.reserve?.releaseCopy(this.#claimedBytes);
      }
    }
  }

  async #filterGroup(
    group: readonly Segment[],
    map: KeyMap,
    transactions: CleanedTransactions,
  ): Promise<GroupResult> {
    const { chunkBytes, throttle, signal } = this.#options;
    this.#sources = group;
    this.#checkInterrupted();

    const producerLastBatches = this.#options.producerLastBatches();
    const result: GroupResult = {
      bytesBefore: 0,
      bytesAfter: 0,
      recordsBefore: 0,
      recordsAfter: 0,
      keylessCount: 0,
      isChanged: group.length > 1,
      hasTransactions: false,
    };

    for (const segment of group) {
      transactions.add(this.#abortedIn(segment));
      for await (const { bytes, readError } of readChunks(segment, { from: 0, chunkBytes })) {
        this.#checkInterrupted(readError);
        for (const batch of batchesIn(bytes)) result.hasTransactions ||= batch.isTransactional;

        const plans = this.#plan(bytes, transactions, producerLastBatches);
        const readBytes = bytes.length;
        const filtered = await this.#filter(bytes, plans, map);
        this.#checkInterrupted(filtered.fault);
        const written = this.#write(filtered.bytes);

        result.bytesBefore += readBytes;
        result.bytesAfter += filtered.bytes.length;
        result.recordsBefore += filtered.recordsRead;
        result.recordsAfter += filtered.recordsKept;
        result.keylessCount += filtered.keylessCount;
        result.isChanged ||= filtered.isUnchanged !== true;

        await throttle.acquire(readBytes + written, signal);
        this.#checkInterrupted();
      }
    }
    return result;
  }

  /** Appends to the copy, if there is one. Returns the number of bytes written. */
  #write(bytes: Uint8Array): number {
    if (this.#cleanedSegment === undefined || bytes.length === 0) return 0;

    this.#core.parts.reserve?.claimCopy(this.#cleanedSegment.path, bytes.length);
    this.#claimedBytes += bytes.length;
    this.#cleanedSegment.write([bytes]);
    return bytes.length;
  }

  #plan(
    bytes: Uint8Array,
    transactions: CleanedTransactions,
    producerLastBatches: ReadonlyMap<number, ProducerLastBatch>,
  ): BatchPlan[] {
    const context = {
      nowMs: this.#nowMs,
      keepsTombstones: this.#core.keepsTombstones,
      passEndOffset: this.#options.cleanable.endOffset,
      lastBatchOf: (producerId: number) => producerLastBatches.get(producerId),
    };
    const plans: BatchPlan[] = [];
    for (const batch of batchesIn(bytes)) {
      plans.push(planBatch(batch, transactions.isDiscarded(batch), context));
    }
    return plans;
  }

  #filter(
    bytes: Uint8Array<ArrayBuffer>,
    plans: readonly BatchPlan[],
    { state: map, latestOffset }: KeyMap,
  ) {
    const { parts, config, keepsTombstones } = this.#core;
    const { deleteRetentionMs } = config;
    const { decompressedBatchBytesMax, runtime } = parts;
    const nowMs = this.#nowMs;
    const rules = { map, latestOffset, nowMs, deleteRetentionMs, decompressedBatchBytesMax };
    return runtime.workers.run(filterBatchesJob, { bytes, plans, keepsTombstones, ...rules }, [
      bytes.buffer,
    ]);
  }

  #abortedIn(segment: Segment): ReturnType<typeof abortedTransactions> {
    const { segments } = this.#core;
    const index = segments.all.indexOf(segment);
    const endOffset = segments.endOffset(index, this.#core.logEndOffset);
    return abortedTransactions(segments, { startOffset: segment.baseOffset, endOffset });
  }

  #endIndex(): number {
    const { segments } = this.#core;
    return segments.indexAt(this.#options.cleanable.endOffset);
  }

  #segmentsBelow(offset: number): Segment[] {
    const segments = this.#core.segments.all.slice(0, this.#endIndex());
    return segments.filter(({ baseOffset }) => baseOffset < offset);
  }

  /** Throws if the pass must abort. Called after every await, because the log may have changed. */
  #checkInterrupted(problem?: string): void {
    if (this.isInterrupted) throw new Interruption("The log changed during compaction.");
    if (problem !== undefined) throw new UncleanableError(problem);
  }

  /**
   * Deletes the `.cleaned` files. If the log is closed or the broker crashes, the next startup does
   * it.
   */
  async #discard(cleaned: Segment): Promise<void> {
    const { parts, isClosed } = this.#core;
    cleaned.close();
    if (isClosed) return;
    for (const suffix of SEGMENT_SUFFIXES) {
      const name = offsetFileName(cleaned.baseOffset, suffix) + CLEANED_SUFFIX;
      const path = `${parts.directory}/${name}`;
      if (parts.runtime.disk.stat(path) !== undefined) await parts.runtime.disk.unlink(path);
    }
  }
}
