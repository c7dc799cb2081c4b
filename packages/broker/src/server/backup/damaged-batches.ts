/**
 * Verifies the record batches of a backup while its files stream past, without buffering a batch.
 *
 * An invalid batch is damage, except where recovery or retention discards it anyway:
 *
 *   - in a crash image, from the recovery point on. The metadata log has no recovery point, and
 *     only its last batch can be torn
 *   - below the log start offset
 *
 * Not detected: missing segments, missing batches, and damage to other files.
 */
import { parseCheckpoint } from "../../log/checkpoint-file.ts";
import { CLEAN_SHUTDOWN } from "../data-directory/clean-shutdown.ts";
import {
  METADATA_DIRECTORY,
  parsePartitionDirectory,
} from "../data-directory/partition-directories.ts";
import { checkpointFileNames } from "../offset-checkpoints.ts";
import type { BackupFile } from "./cut.ts";
import { SegmentStream, type InvalidBatch } from "./segment-stream.ts";

type Chunks = AsyncIterable<Uint8Array>;

const segmentName = /^(?<partition>[^/]+)\/(?<baseOffset>\d{20})\.log$/;

/** An invalid record batch in a backup. */
export interface DamagedBatch {
  /** `<topic>-<partition>` */
  readonly partition: string;
  /** The offset after the preceding batch, or the segment's base offset. */
  readonly offset: number;
  readonly file: string;
  readonly position: number;
  readonly problem: string;
}

/** Finds the first damaged batch of each partition in a backup. */
export class DamagedBatches {
  readonly #isClean: boolean;
  /** The base offset of the segment that follows each closed segment. */
  readonly #endOffsets = new Map<string, number>();
  /** A backup lists the checkpoints before the partitions. */
  readonly #checkpoints = new Map<string, ReadonlyMap<string, number>>();
  readonly #found = new Map<string, DamagedBatch>();

  constructor(files: readonly BackupFile[]) {
    this.#isClean = files.some(({ name }) => name === CLEAN_SHUTDOWN);

    const segments = files.flatMap(({ name }) => parseSegmentName(name) ?? []);
    for (const [index, { name, partition }] of segments.entries()) {
      const next = segments[index + 1];
      if (next?.partition === partition) this.#endOffsets.set(name, next.baseOffset);
    }
  }

  get found(): DamagedBatch[] {
    return [...this.#found.values()];
  }

  /** Passes the chunks of a file through. */
  async *verify(file: BackupFile, chunks: Chunks): AsyncGenerator<Uint8Array> {
    const { name } = file;
    if (name === checkpointFileNames.recoveryPoint || name === checkpointFileNames.logStart)
      return yield* this.#readCheckpoint(name, chunks);

    const segment = parseSegmentName(name);
    if (segment === undefined) return yield* chunks;

    const { partition, baseOffset } = segment;
    const stream = new SegmentStream({ baseOffset, fileBytes: file.bytes }, (batch) => {
      if (this.#found.has(partition) || this.#isDiscarded(segment, batch)) return;
      const { offset, position, problem } = batch;
      this.#found.set(partition, { partition, offset, file: name, position, problem });
    });
    for await (const chunk of chunks) {
      stream.add(chunk);
      yield chunk;
    }
    stream.end();
  }

  #isDiscarded({ name, partition }: SegmentName, batch: InvalidBatch): boolean {
    const offsetIn = (file: string): number => this.#checkpoints.get(file)?.get(partition) ?? 0;
    const segmentEnd = this.#endOffsets.get(name) ?? Infinity;
    if (partition === METADATA_DIRECTORY)
      return !this.#isClean && segmentEnd === Infinity && batch.isLast;

    const endOffset = Math.min(batch.endOffset ?? Infinity, segmentEnd);
    if (endOffset <= offsetIn(checkpointFileNames.logStart)) return true;
    return !this.#isClean && batch.offset >= offsetIn(checkpointFileNames.recoveryPoint);
  }

  async *#readCheckpoint(name: string, chunks: Chunks): AsyncGenerator<Uint8Array> {
    let text = "";
    for await (const chunk of chunks) {
      text += Buffer.from(chunk).toString();
      yield chunk;
    }

    const { lines } = parseCheckpoint(text, 3);
    const offsets = lines.map(
      ([topic, index, offset]) => [`${topic}-${index}`, Number(offset)] as const,
    );
    this.#checkpoints.set(name, new Map(offsets));
  }
}

interface SegmentName {
  readonly name: string;
  readonly partition: string;
  readonly baseOffset: number;
}

/** Returns undefined for other files, and for the segments of stray directories. */
function parseSegmentName(name: string): SegmentName | undefined {
  const { partition = "", baseOffset } = segmentName.exec(name)?.groups ?? {};
  const isLog =
    partition === METADATA_DIRECTORY || parsePartitionDirectory(partition)?.kind === "log";
  return isLog ? { name, partition, baseOffset: Number(baseOffset) } : undefined;
}
