import type { Clock, Disk, Logger, Timer } from "@naru/runtime";
import { readOffsetCheckpoint, writeOffsetCheckpoint } from "../log/checkpoint-file.ts";
import type { PartitionOffset } from "../log/checkpoint-file.ts";
import { deferIfInUse } from "../log/defer-if-in-use.ts";
import { tryWriteUnlessDiskFull } from "../log/disk-full.ts";
import type { Log, LogOptions } from "../log/log.ts";
import { removeFiles } from "../log/segment-removal.ts";

/** Kafka's checkpoint files, in the order in which they are written. */
export const checkpointFileNames = {
  logStart: "log-start-offset-checkpoint",
  recoveryPoint: "recovery-point-offset-checkpoint",
  highWatermark: "replication-offset-checkpoint",
  cleanedOffset: "cleaner-offset-checkpoint",
} as const;

/** Marks that the checkpoints list deleted logs or omit new ones, because the disk was full. */
const STALE_MARKER = "naru-stale-checkpoints";

/** The pause between paced writes: 5 s for 10,000 logs, and none for a few. */
const PAUSE_MS_PER_LOG = 0.5;
const PAUSE_MS_MIN = 10;

export type Checkpoint = keyof typeof checkpointFileNames;
const checkpoints = Object.keys(checkpointFileNames) as Checkpoint[];

interface CheckpointedLog {
  readonly topic: string;
  readonly partition: number;
  readonly log: Log;
}

export interface OffsetCheckpointsOptions {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
  /** The data directory. */
  readonly path: string;
  /** The open logs by `<topic>-<partition>`. */
  readonly logs: ReadonlyMap<string, CheckpointedLog>;
  /** Whether the checkpointed high watermark is capped at the synced end offset. */
  readonly flushesToDisk: boolean;
  /** Whether the existing files are known to be durable, as they are after a clean shutdown. */
  readonly isDurable: boolean;
}

/**
 * The offset checkpoints of a data directory. The next startup uses them to detect data loss, so an
 * entry must be lowered or removed before its log is truncated or deleted.
 *
 * The entries have no topic ID. No log may be created while the files list a deleted one.
 */
export class OffsetCheckpoints {
  /** Whether the recovery point checkpoint, which lists the logs, was readable and not stale. */
  readonly hasValidLogList: boolean;
  readonly #options: OffsetCheckpointsOptions;
  readonly #offsets = new Map<Checkpoint, Map<string, PartitionOffset>>();
  /** The durable content of the files, where it is known. */
  readonly #written = new Map<Checkpoint, ReadonlyMap<string, PartitionOffset>>();
  /** Upper bounds on the entries of logs that are being truncated. */
  readonly #ceilings = new Map<string, number>();
  /** The logs that must not end below their entries. */
  readonly #keptEnds = new Set<string>();
  /** Writes that have not started yet. Later callers share them. */
  readonly #queued = new Map<Checkpoint, Promise<void>>();
  #pause: { readonly timer: Timer; isWriteDue: boolean } | undefined;
  #isStale: boolean;
  #writing: Promise<void> = Promise.resolve();

  constructor(options: OffsetCheckpointsOptions) {
    this.#options = options;
    const readable = checkpoints.filter((checkpoint) => this.#read(checkpoint));
    for (const checkpoint of options.isDurable ? readable : []) {
      this.#written.set(checkpoint, new Map(this.#offsets.get(checkpoint)));
    }

    const isMissing = (name: string): boolean =>
      options.disk.stat(`${options.path}/${name}`) === undefined;
    this.#isStale = !isMissing(STALE_MARKER);
    if (this.#isStale) this.#remove(isMissing);
    this.hasValidLogList = readable.includes("recoveryPoint") && !this.#isStale;
  }

  offsetOf(checkpoint: Checkpoint, name: string): number | undefined {
    return this.#offsets.get(checkpoint)!.get(name)?.offset;
  }

  /** Makes a log that has lost its last records open at its checkpointed end offset. */
  keepEndOffset(name: string): void {
    this.#keptEnds.add(name);
  }

  /** Returns the offsets with which a log is opened. */
  offsetsOf(
    name: string,
  ): Pick<LogOptions, "logStartOffset" | "cleanedOffset"> &
    Required<Pick<LogOptions, "highWatermark" | "endOffsetMin">> {
    const highWatermark = this.offsetOf("highWatermark", name) ?? 0;
    const endOffset = Math.max(highWatermark, this.offsetOf("recoveryPoint", name) ?? 0);
    return {
      highWatermark,
      endOffsetMin: this.#keptEnds.has(name) ? endOffset : 0,
      logStartOffset: this.offsetOf("logStart", name) ?? 0,
      cleanedOffset: this.offsetOf("cleanedOffset", name),
    };
  }

  /** Writes the checkpoints sequentially, skipping those that have not changed. */
  async write(selected: readonly Checkpoint[] = checkpoints): Promise<void> {
    for (const checkpoint of selected) {
      const writing =
        this.#queued.get(checkpoint) ??
        this.#enqueue(() => {
          this.#queued.delete(checkpoint);
          return this.#writeNow(checkpoint);
        });
      this.#queued.set(checkpoint, writing);
      await writing;
    }
  }

  /** Like `write`, but ignores a full disk. The next periodic write retries. */
  async writeIfSpace(selected?: readonly Checkpoint[]): Promise<void> {
    await tryWriteUnlessDiskFull(() => this.write(selected));
  }

  /** Makes the start offset of one log durable, unless an earlier write has done that. */
  async writeLogStartOf(name: string): Promise<void> {
    const written = this.#written.get("logStart")?.get(name)?.offset;
    const current = this.#options.logs.get(name)?.log.logStartOffset;
    if (written === undefined || written !== current) await this.write(["logStart"]);
  }

  /**
   * Writes the recovery points and log start offsets, now or at the end of the current pause. The
   * pause grows with the files, so that one call from every log does not cause quadratic work.
   */
  writeThrottled(onFailure: (error: unknown) => void): void {
    if (this.#pause !== undefined) {
      this.#pause.isWriteDue = true;
      return;
    }
    for (const checkpoint of ["recoveryPoint", "logStart"] as const) {
      deferIfInUse(this.#options.logger, this.writeIfSpace([checkpoint])).catch(onFailure);
    }
    const { clock, logs } = this.#options;
    const pauseMs = logs.size * PAUSE_MS_PER_LOG;
    if (pauseMs < PAUSE_MS_MIN) return;
    const timer = clock.schedule(pauseMs, () => {
      const { isWriteDue } = this.#pause!;
      this.#pause = undefined;
      if (isWriteDue) this.writeThrottled(onFailure);
    });
    this.#pause = { timer, isWriteDue: false };
  }

  cancelThrottled(): void {
    this.#pause?.timer.cancel();
  }

  /** Adds the entries of open logs. On a full disk, `rewriteIfStale` completes this later. */
  async addEntries(names: readonly string[]): Promise<void> {
    const listed = this.#written.get("recoveryPoint") ?? this.#offsets.get("recoveryPoint")!;
    if (names.every((name) => listed.has(name) || !this.#options.logs.has(name))) return;

    const isWritten = await tryWriteUnlessDiskFull(() => this.write(["recoveryPoint"]));
    if (!isWritten) await this.#enqueue(() => this.#markStale());
  }

  /** Removes the entries of closed logs. On a full disk, `rewriteIfStale` completes this later. */
  removeEntries(isGone: (name: string) => boolean): Promise<void> {
    return this.#enqueue(async () => {
      const isWritten = await tryWriteUnlessDiskFull(async () => {
        for (const checkpoint of this.#remove(isGone)) await this.#writeNow(checkpoint);
      });
      if (!isWritten) await this.#markStale();
    });
  }

  /** Rewrites stale files, and removes the marker. Rejects if the disk is still full. */
  async rewriteIfStale(): Promise<void> {
    if (!this.#isStale) return;
    const { disk, path } = this.#options;
    await this.#enqueue(async () => {
      for (const checkpoint of checkpoints) await this.#writeNow(checkpoint);
      await removeFiles(disk, [`${path}/${STALE_MARKER}`]);
      await disk.syncFolder(path);
      this.#isStale = false;
    });
  }

  /** Resolves when all writes requested so far have finished. */
  whenWritten(): Promise<void> {
    return this.#writing;
  }

  /** Records that logs which are not open yet were durable up to these offsets. */
  async raiseRecoveryPoints(
    endOffsets: ReadonlyMap<Omit<PartitionOffset, "offset">, number>,
  ): Promise<void> {
    const offsets = this.#offsets.get("recoveryPoint")!;
    for (const [{ topic, partition }, endOffset] of endOffsets) {
      const name = `${topic}-${partition}`;
      const offset = Math.max(endOffset, offsets.get(name)?.offset ?? 0);
      offsets.set(name, { topic, partition, offset });
    }

    // The entries of open logs are not updated, because they may be the evidence of damage.
    await tryWriteUnlessDiskFull(() => this.#enqueue(() => this.#writeFile("recoveryPoint")));
  }

  /** Lowers a log's entries to `offset`, and caps them there while `work` truncates the log. */
  async capWhileTruncating(name: string, offset: number, work: () => Promise<void>): Promise<void> {
    this.#ceilings.set(name, offset);
    try {
      await this.write(["highWatermark", "recoveryPoint"]);
      await work();
      await this.writeIfSpace(["logStart", "cleanedOffset"]);
    } finally {
      this.#ceilings.delete(name);
    }
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const writing = this.#writing.then(work);
    // The next write waits for this one, whether it succeeds or fails.
    this.#writing = writing.catch(() => {});
    return writing;
  }

  async #markStale(): Promise<void> {
    const { disk, path } = this.#options;
    this.#isStale = true;

    await tryWriteUnlessDiskFull(async () => {
      disk.open(`${path}/${STALE_MARKER}`, { mode: "any" }).close();
      await disk.syncFolder(path);
    });
  }

  /** Removes entries from memory, and returns the checkpoints that had any. */
  #remove(isGone: (name: string) => boolean): Checkpoint[] {
    return checkpoints.filter((checkpoint) => {
      const offsets = this.#offsets.get(checkpoint)!;
      const removed = [...offsets.keys()].filter(isGone);
      for (const name of removed) offsets.delete(name);
      return removed.length > 0;
    });
  }

  /** Returns whether the file exists and is readable. */
  #read(checkpoint: Checkpoint): boolean {
    const { disk, logger } = this.#options;
    const path = this.#pathOf(checkpoint);
    const { offsets, damage } = readOffsetCheckpoint(disk, path);
    if (damage !== undefined) {
      logger.warn(
        `${path}: the file ${damage}. Ignoring it and recovering the offsets from the logs.`,
      );
    }
    const entries = offsets.map((entry) => [`${entry.topic}-${entry.partition}`, entry] as const);
    this.#offsets.set(checkpoint, new Map(entries));
    return damage === undefined && (disk.stat(path)?.bytes ?? 0) > 0;
  }

  async #writeNow(checkpoint: Checkpoint): Promise<void> {
    const { logs } = this.#options;
    // Entries of logs that are not open yet stay in the file.
    const offsets = this.#offsets.get(checkpoint)!;
    for (const [name, { topic, partition, log }] of logs) {
      // After a power loss, a listed log that is missing would count as data loss.
      if (!log.isCreationDurable && !offsets.has(name)) continue;
      const offset = this.#currentOffset(checkpoint, name, log);
      if (offset === undefined) offsets.delete(name);
      else if (offset !== offsets.get(name)?.offset)
        offsets.set(name, { topic, partition, offset });
    }

    await this.#writeFile(checkpoint);
  }

  async #writeFile(checkpoint: Checkpoint): Promise<void> {
    const { disk } = this.#options;
    const offsets = this.#offsets.get(checkpoint)!;
    const path = this.#pathOf(checkpoint);
    // As in Kafka, the cleaner checkpoint is not created until a log has been compacted.
    if (checkpoint === "cleanedOffset" && offsets.size === 0 && disk.stat(path) === undefined)
      return;
    if (isSame(offsets, this.#written.get(checkpoint))) return;
    const content = new Map(offsets);
    await writeOffsetCheckpoint(disk, path, content.values());
    this.#written.set(checkpoint, content);
  }

  #currentOffset(checkpoint: Checkpoint, name: string, log: Log): number | undefined {
    const ceiling = this.#ceilings.get(name) ?? Infinity;
    switch (checkpoint) {
      case "logStart":
        return log.logStartOffset;
      case "recoveryPoint":
        return Math.min(log.recoveryPoint, ceiling);
      case "highWatermark": {
        const synced = this.#options.flushesToDisk ? log.syncedEndOffset : Infinity;
        return Math.min(log.highWatermark, synced, ceiling);
      }
      case "cleanedOffset":
        return log.cleanedOffset;
    }
  }

  #pathOf(checkpoint: Checkpoint): string {
    return `${this.#options.path}/${checkpointFileNames[checkpoint]}`;
  }
}

function isSame(
  offsets: ReadonlyMap<string, PartitionOffset>,
  written: ReadonlyMap<string, PartitionOffset> | undefined,
): boolean {
  if (offsets.size !== written?.size) return false;
  for (const [name, { offset }] of offsets) if (written.get(name)?.offset !== offset) return false;
  return true;
}
