// Fixtures for the journal tests: the logs of one data directory with a small journal on a
// simulated disk, and a model of the records that must and must not survive a crash.
import assert from "node:assert/strict";
import { bySize } from "@naru/harness/test-size";
import { batchesIn, readRecords } from "@naru/protocol";
import {
  CrashError,
  SimulatedDisk,
  SimulatedNode,
  SimulatedRandom,
  simulatedRuntime,
  type DiskCall,
} from "@naru/runtime/simulated";
import { pairs } from "../src/log/cleaner/cleaner.fixture.ts";
import { Throttle } from "../src/log/cleaner/throttle.ts";
import { isJournalLost } from "../src/log/journal/replay-journal.ts";
import {
  HotTail,
  WriteScheduler,
  defaultLogConfig,
  type Log,
  type LogConfig,
} from "../src/log/log.ts";
import { SavedRecords } from "../src/log/saved-records.ts";
import { DataDirectory } from "../src/server/data-directory/data-directory.ts";
import { Logs } from "../src/server/logs.ts";
import { loggerInto } from "./crash-guarantees.ts";

export const JOURNAL = "/data/naru-journal";
export const TOPIC_IDS = ["f5XKxW2bQMq5MayxYx2wnw", "AAXKxW2bQMq5MayxYx2wnw"] as const;
const PARTITIONS = [0, 1, 2];

export const isJournalSync = ({ kind, path }: DiskCall): boolean =>
  kind === "sync" && path === JOURNAL;

/** The expected state of one partition. Every record value is unique. */
class ExpectedState {
  topicId: string = TOPIC_IDS[0];
  /** The written values and the acknowledged values, by offset. */
  readonly written = new Map<number, string>();
  readonly acknowledged = new Map<number, string>();
  readonly removed = new Set<string>();
}

export interface RigOptions {
  readonly config?: Partial<LogConfig>;
  readonly journalBytes?: number;
}

/** A simulated machine that can crash and restart its broker process. */
export class JournalRig {
  readonly sim = simulatedRuntime({ seed: 1 });
  readonly expected = PARTITIONS.map(() => new ExpectedState());
  disk = new SimulatedDisk({ clock: this.sim.clock, latencyMsMax: 3 });
  /** The log lines and failures of the current process. */
  lines: string[] = [];
  failures: unknown[] = [];
  logs!: Logs;
  readonly #options: RigOptions;
  #directory!: DataDirectory;
  #runtime!: SimulatedNode;
  #open: Log[] = [];
  #processCount = 0;
  #valueCount = 0;

  constructor(options: RigOptions = {}) {
    this.#options = options;
  }

  log(partition: number): Log {
    return this.#open[partition]!;
  }

  /** Starts a process: replays the journal, and opens the logs. */
  async start({ journalBytes = this.#options.journalBytes ?? 65_536 } = {}): Promise<void> {
    const { clock, links: network } = this.sim;
    this.#processCount += 1;
    const random = this.sim.random.fork(`process ${this.#processCount}`);
    const runtime = new SimulatedNode({ name: "broker", clock, network, disk: this.disk, random });
    const logger = loggerInto((this.lines = []));
    const failures: unknown[] = (this.failures = []);
    this.#runtime = runtime;
    this.#directory = await DataDirectory.open({ runtime, logger, path: "/data", nodeId: 1 });
    this.logs = new Logs({
      runtime,
      logger,
      directory: this.#directory,
      // The tail fits two of the three logs, so that entries come from both the tail and the files.
      tail: new HotTail(32_768),
      writeScheduler: new WriteScheduler(runtime.clock),
      recoveryThreads: 1,
      decompressedBatchBytesMax: 1_048_576,
      flushesToDisk: true,
      journalBytes,
      savedRecords: new SavedRecords({ runtime, path: "/data", bytesMax: 0, retentionMs: 0 }),
      onDiskFailure: (error) => failures.push(error),
      onUnwritable: (_, reason) => failures.push(reason),
    });
    await this.logs.replayJournal();
    for (const partition of PARTITIONS) await this.#openLog(partition);
  }

  /** Starts a process and writes until all logs use the journal. */
  async startJournaling(): Promise<void> {
    await this.start();
    await this.untilJournaling();
  }

  async untilJournaling(): Promise<void> {
    for (let count = 0; !this.#open.every((log) => log.isInJournal); count += 1) {
      assert.ok(count < 20, "the logs do not use the journal");
      await this.round();
    }
  }

  async stop(): Promise<void> {
    await this.logs.close({ clean: true });
    assert.deepEqual(this.failures, []);
    await this.#directory.markClean({ brokerEpoch: 1 });
    this.#directory.release();
  }

  /** Simulates a power loss. Without a seed, all unsynced data is lost. */
  losePower(seed?: number): void {
    const pessimist = Object.assign(new SimulatedRandom(0), { integer: () => 0 });
    this.disk = this.disk.crash(seed === undefined ? pessimist : new SimulatedRandom(seed));
  }

  /** Appends one record without a sync, like acks=1. */
  async write(
    partition: number,
    { valueBytes = 0, key = "", expectsSync = false } = {},
  ): Promise<void> {
    const log = this.log(partition);
    this.#valueCount += 1;
    const value = `v${this.#valueCount}`.padEnd(valueBytes);
    const batch = pairs([[key === "" ? value.trim() : key, value]]);
    const offset = log.logEndOffset;
    await new Promise<void>((resolve, reject) => {
      const onWritten = (outcome: string): void =>
        outcome === "NONE" ? resolve() : reject(new Error(outcome));
      const { error } = log.append(batch, { leaderEpoch: 0, origin: "client", onWritten });
      if (error !== "NONE") onWritten(error);
      else if (expectsSync) log.expectSync();
    });
    this.expected[partition]!.written.set(offset, value);
  }

  /** Appends and syncs one record, like acks=all. This also acknowledges all earlier records. */
  async produce(partition: number, shape?: { valueBytes?: number; key?: string }): Promise<void> {
    await this.write(partition, { ...shape, expectsSync: true });
    const { written, acknowledged } = this.expected[partition]!;
    const covered = [...written];
    await this.log(partition).sync();
    for (const [offset, value] of covered) acknowledged.set(offset, value);
  }

  async round(shape?: { valueBytes?: number; key?: string }): Promise<void> {
    await Promise.all(PARTITIONS.map((partition) => this.produce(partition, shape)));
  }

  async rounds(count: number, shape?: { valueBytes?: number; key?: string }): Promise<void> {
    for (let done = 0; done < count; done += 1) await this.round(shape);
  }

  /**
   * Runs `work`, which removes the matching records. They may be missing once it starts, and must
   * be missing once it completes.
   */
  async removing(
    partition: number,
    isRemoved: (offset: number) => boolean,
    work: (log: Log) => Promise<unknown>,
  ): Promise<void> {
    const { written, acknowledged, removed } = this.expected[partition]!;
    const gone = [...written].filter(([offset]) => isRemoved(offset));
    for (const [offset] of gone) {
      written.delete(offset);
      acknowledged.delete(offset);
    }
    await work(this.log(partition));
    for (const [, value] of gone) removed.add(value);
  }

  async truncate(partition: number, offset: number): Promise<void> {
    await this.removing(
      partition,
      (each) => each >= offset,
      (log) =>
        this.logs.checkpoints.capWhileTruncating(`t-${partition}`, offset, () =>
          log.truncateTo(offset),
        ),
    );
  }

  /** Deletes a log and creates it again. */
  async recreate(partition: number, topicId: string): Promise<void> {
    const expected = this.expected[partition]!;
    const replica = { topic: "t", partition, topicId: expected.topicId };
    await this.removing(
      partition,
      () => true,
      () => this.logs.delete([replica]),
    );
    expected.topicId = topicId;
    await this.#openLog(partition);
  }

  async compact(log: Log): Promise<void> {
    log.updateHighWatermark(log.logEndOffset);
    await log.syncSegments();
    await this.logs.checkpoints.write(["recoveryPoint"]);
    const throttle = new Throttle(this.#runtime.clock, () => Number.MAX_VALUE);
    await log.clean({ memoryBytes: 65_536, loadFactor: 0.9, chunkBytes: 4_096, throttle });
  }

  /** Returns the records of a log by offset. */
  async read(partition: number): Promise<Map<number, string>> {
    const log = this.log(partition);
    const found = new Map<number, string>();
    for (let offset = log.logStartOffset; offset < log.logEndOffset;) {
      const limits = { maxOffset: log.logEndOffset, maxBytes: 1_048_576, minOneBatch: true };
      const { chunks } = await log.read({ ...limits, startOffset: offset });
      assert.ok(chunks.length > 0);
      for (const batch of batchesIn(Buffer.concat(chunks))) {
        const [record] = readRecords(batch);
        if (record) found.set(batch.baseOffset, Buffer.from(record.value!).toString());
        offset = batch.nextOffset;
      }
    }
    return found;
  }

  /**
   * Checks that no acknowledged record is lost, no removed record is back, and nothing is corrupt.
   */
  async check(): Promise<void> {
    for (const [partition, { acknowledged, removed }] of this.expected.entries()) {
      const found = await this.read(partition);
      for (const [offset, value] of acknowledged) {
        assert.equal(found.get(offset), value, `t-${partition} lost offset ${offset}`);
      }
      const back = [...found.values()].filter((value) => removed.has(value));
      assert.deepEqual(back, [], `t-${partition} has removed records`);
      const recoveryPoint = this.logs.checkpoints.offsetOf("recoveryPoint", `t-${partition}`) ?? 0;
      assert.ok(this.log(partition).logEndOffset >= recoveryPoint);
    }
    assert.equal(isJournalLost(this.disk, "/data"), false);
    assert.deepEqual(this.journalFiles(), []);
  }

  /** Returns the names of the journal, its renamed copies and its markers. */
  journalFiles(): string[] {
    const directories = ["/data", ...PARTITIONS.map((partition) => `/data/t-${partition}`)];
    const names = directories.flatMap((directory) =>
      this.disk.list(directory).map(({ name }) => name),
    );
    return names.filter((name) => name.startsWith("naru-journal"));
  }

  /** Runs `work` until it completes or the disk crashes. Returns true if there was no crash. */
  async untilCrash(work: () => Promise<void>): Promise<boolean> {
    const { disk } = this;
    const ended = work().catch((error: unknown) => {
      if (!disk.isCrashed) throw error;
    });
    // After a crash, disk calls throw, including those from timers. Run until no such call remains.
    const quiet = Promise.race([ended, this.sim.clock.after(1_000)]).then(() =>
      this.sim.clock.after(100),
    );
    for (let isQuiet = false; !isQuiet;) {
      isQuiet = await this.sim.run(quiet).then(
        () => true,
        (error: unknown) => (error instanceof CrashError ? false : Promise.reject(error)),
      );
    }
    if (!disk.isCrashed) await this.sim.run(ended);
    return !disk.isCrashed;
  }

  async #openLog(partition: number): Promise<void> {
    const { topicId } = this.expected[partition]!;
    const config = { ...defaultLogConfig, ...this.#options.config };
    config.messageTimestampAfterMaxMs = Number.MAX_SAFE_INTEGER;
    this.#open[partition] = await this.logs.open({ topic: "t", partition, topicId }, config);
  }
}

/**
 * Runs `script` once for each of its disk calls, with a power loss before that call. Checks
 * recovery from three outcomes of each loss. `prepare` runs first, without faults. A small run
 * samples the calls.
 */
export async function crashAtEveryCall(
  script: (rig: JournalRig) => Promise<void>,
  options: RigOptions & { prepare?: (rig: JournalRig) => Promise<void> } = {},
): Promise<void> {
  const { prepare = (rig) => rig.startJournaling() } = options;
  const stride = bySize({ small: 17, medium: 3, large: 1 });

  for (let call = 1, isComplete = false; !isComplete; call += stride) {
    const rig = new JournalRig(options);
    await rig.sim.run(prepare(rig));
    const crashed = rig.disk;
    crashed.crashAt(crashed.callCount + call);
    isComplete = await rig.untilCrash(() => script(rig));
    for (const seed of [undefined, call, -call]) {
      rig.disk = crashed;
      rig.losePower(seed);
      await rig.sim.run(rig.start().then(() => rig.check())).catch((error: unknown) => {
        throw new Error(`power loss before call ${call}, outcome ${seed}`, { cause: error });
      });
    }
  }
}
