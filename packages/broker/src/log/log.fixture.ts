// Fixtures for the log tests: a log on a simulated disk, and batch builders.
import { RecordBatchBuilder, batchesIn, buildEndTransactionBatch } from "@naru/protocol";
import type { RecordBatch } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import type { DiskError, Logger, Runtime } from "@naru/runtime";
import {
  SimulatedClock,
  SimulatedDisk,
  SimulatedNetwork,
  SimulatedRandom,
  SimulatedWorkers,
  simulatedRuntime,
} from "@naru/runtime/simulated";

import { parentOf } from "./file-names.ts";
import { FileLimits, HotTail, Log, SyncQueue, WriteScheduler, defaultLogConfig } from "./log.ts";
import type { AppendOptions, AppendResult, LogConfig, LogOptions, WriteOutcome } from "./log.ts";

export const DIRECTORY = "/data/orders-0";
export const TOPIC_ID = "f5XKxW2bQMq5MayxYx2wnw";

export interface RigOptions extends Pick<
  LogOptions,
  | "acceptsGaps"
  | "checkpointLogStart"
  | "truncatesCompactedAtGap"
  | "recoveryWorkers"
  | "reserve"
  | "highWatermark"
> {
  readonly disk?: SimulatedDisk;
  readonly config?: Partial<LogConfig>;
  readonly tailBytes?: number;
  readonly openSegmentsMax?: number;
  readonly decompressedBatchBytesMax?: number;
  readonly cleanShutdown?: boolean;
  readonly recoveryPoint?: number;
  readonly logStartOffset?: number;
  readonly cleanedOffset?: number | undefined;
  readonly directory?: string;
  readonly logger?: Logger;
  readonly clock?: SimulatedClock;
  /** A WriteScheduler to share between several logs. */
  readonly scheduler?: WriteScheduler;
  readonly syncQueue?: SyncQueue;
  readonly topicId?: string;
  readonly onUnwritable?: (reason: string) => void;
}

/**
 * A log on a simulated disk. By default the disk has no latency, so tests need not advance time.
 */
export class LogRig {
  readonly log: Log;
  readonly disk: SimulatedDisk;
  readonly clock: SimulatedClock;
  readonly failures: DiskError[];

  private constructor(
    log: Log,
    world: { disk: SimulatedDisk; clock: SimulatedClock; failures: DiskError[] },
  ) {
    this.log = log;
    this.disk = world.disk;
    this.clock = world.clock;
    this.failures = world.failures;
  }

  static async open(options: RigOptions = {}): Promise<LogRig> {
    const { disk = new SimulatedDisk(), clock = new SimulatedClock() } = options;
    const { recoveryPoint, logStartOffset } = { recoveryPoint: 0, logStartOffset: 0, ...options };
    const { syncQueue } = { syncQueue: new SyncQueue(), ...options };
    const { directory = DIRECTORY } = options;
    const failures: DiskError[] = [];
    const log = await Log.open({
      ...options,
      runtime: runtimeOf(disk, clock),
      logger: options.logger ?? silentLogger,
      directory,
      topic: "orders",
      partition: 0,
      topicId: options.topicId ?? TOPIC_ID,
      config: { ...defaultLogConfig, ...options.config },
      recoveryPoint,
      logStartOffset,
      cleanedOffset: options.cleanedOffset,
      cleanShutdown: options.cleanShutdown ?? false,
      tail: new HotTail(options.tailBytes ?? 1_048_576),
      fileLimits: new FileLimits({
        spareDescriptors: () => 0,
        readSegmentsMax: options.openSegmentsMax ?? 8,
      }),
      syncParent: () => disk.syncFolder(parentOf(directory)),
      syncQueue,
      scheduler: options.scheduler ?? new WriteScheduler(clock),
      decompressedBatchBytesMax: options.decompressedBatchBytesMax ?? 67_108_864,
      onDiskFailure: (error) => failures.push(error),
      onUnwritable: (reason) => options.onUnwritable?.(reason),
    });
    return new LogRig(log, { disk, clock, failures });
  }

  /** Stages a batch. `onWritten` receives the outcome during the next `turn`. */
  stage(
    records: Uint8Array,
    options: Partial<Omit<AppendOptions, "onWritten">> = {},
    onWritten: (outcome: WriteOutcome) => void = () => {},
  ): AppendResult {
    return this.log.append(records, { leaderEpoch: 0, origin: "client", ...options, onWritten });
  }

  /**
   * Finishes the event-loop iteration, which writes the staged batches and runs their callbacks.
   */
  async turn(): Promise<void> {
    await this.clock.settle();
  }

  async append(
    records: Uint8Array,
    options: Partial<Omit<AppendOptions, "onWritten">> = {},
  ): Promise<AppendResult & { outcome: WriteOutcome | undefined }> {
    let outcome: WriteOutcome | undefined;
    const result = this.stage(records, options, (appendOutcome) => {
      outcome = appendOutcome;
    });
    await this.turn();
    return { ...result, outcome };
  }

  /** Returns a copy of all written batches from `startOffset` on. */
  async readAll(startOffset = this.log.logStartOffset, maxBytes = 1_048_576): Promise<Buffer> {
    const parts: Buffer[] = [];
    for (let offset = startOffset; offset < this.log.writtenEndOffset;) {
      const maxOffset = this.log.writtenEndOffset;
      const read = await this.log.read({
        startOffset: offset,
        maxOffset,
        maxBytes,
        minOneBatch: true,
      });
      const bytes = Buffer.concat(read.chunks);
      read.release();
      const batches = [...batchesIn(bytes)];
      if (batches.length === 0) break;
      parts.push(bytes);
      offset = batches.at(-1)!.nextOffset;
    }
    return Buffer.concat(parts);
  }

  async batches(startOffset?: number): Promise<RecordBatch[]> {
    return [...batchesIn(await this.readAll(startOffset))];
  }
}

export function runtimeOf(disk: SimulatedDisk, clock: SimulatedClock): Runtime {
  const random = new SimulatedRandom("log rig");
  const network = new SimulatedNetwork({ clock, random }).host("localhost");
  const { crypto } = simulatedRuntime({ seed: "log rig" });
  return { clock, crypto, disk, network, random, workers: new SimulatedWorkers({ clock, random }) };
}

export interface BatchShape {
  readonly records?: number;
  readonly valueBytes?: number;
  readonly text?: string;
  readonly timestamp?: number;
  readonly producerId?: number;
  readonly producerEpoch?: number;
  readonly sequence?: number;
  readonly isTransactional?: boolean;
  readonly compression?: "none" | "gzip" | "zstd";
}

const plainBatch = {
  records: 1,
  valueBytes: 10,
  text: "v",
  timestamp: 1_767_225_600_000,
  producerId: -1,
  sequence: -1,
  isTransactional: false,
  compression: "none",
} as const satisfies BatchShape;

/** Builds a batch as a producer would send it. */
export function batch(shape: BatchShape = {}): Uint8Array {
  const fullShape = { ...plainBatch, ...shape };
  const builder = new RecordBatchBuilder().begin({
    compression: fullShape.compression,
    producerId: fullShape.producerId,
    producerEpoch: fullShape.producerEpoch ?? (fullShape.producerId === -1 ? -1 : 0),
    baseSequence: fullShape.sequence,
    isTransactional: fullShape.isTransactional,
  });
  for (let index = 0; index < fullShape.records; index += 1) {
    const value = Buffer.alloc(fullShape.valueBytes, `${fullShape.text}${index} `);
    builder.append({
      timestamp: fullShape.timestamp + index,
      key: Buffer.from(`k${index}`),
      value,
    });
  }
  return builder.build();
}

/** Builds a transaction marker. */
export function marker(
  type: "COMMIT" | "ABORT",
  producer: { producerId: number; producerEpoch?: number; coordinatorEpoch?: number },
): Uint8Array {
  const { producerId, producerEpoch = 0, coordinatorEpoch = 0 } = producer;
  return buildEndTransactionBatch({ type, coordinatorEpoch }, 1_767_225_600_000, {
    producerId,
    producerEpoch,
  });
}
