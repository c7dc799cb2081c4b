import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import * as timers from "node:timers/promises";
import type { RunningBroker } from "@naru/harness/brokers/target";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce } from "@naru/harness/wire/topic";
import { bothTargets, type Suite } from "../runner/suite.ts";

const RETENTION_MS = 2000;
const CHECK_INTERVAL_MS = 1000;
/** Tolerance for observing a file's deletion on a busy machine. */
const OBSERVATION_TOLERANCE_MS = 250;
const POLL_MS = 50;
const FULL_LOAD_MS = 3000;
const HALF_LOAD_MS = 15_000;
const BATCH_RECORDS = 100;
const VALUE_BYTES = 500;
const KEYS = 1000;
const settings = {
  "log.retention.check.interval.ms": String(CHECK_INTERVAL_MS),
  "log.initial.task.delay.ms": "500",
  "log.cleaner.backoff.ms": "500",
  "log.cleaner.min.cleanable.ratio": "0.01",
};
/** Deletes segment files quickly, because the load would fill a small disk in a minute. */
const segmentConfigs = { "segment.bytes": "4194304", "file.delete.delay.ms": "1000" };

/**
 * Checks that retention keeps up with a produce load while the log cleaner is continuously busy.
 */
export const retention: Suite = {
  name: "retention",
  about: "expired segments are deleted on time at half the maximum load, with compaction enabled",
  targets: bothTargets,
  needs: [],
  async run({ target, check, note }) {
    await using broker = await target.start({ settings });
    using connection = await WireConnection.open(broker);
    await createTopic(connection, "expiring", {
      configs: { ...segmentConfigs, "retention.ms": String(RETENTION_MS) },
    });
    await createTopic(connection, "compacted", {
      configs: { ...segmentConfigs, "cleanup.policy": "compact" },
    });
    await check("an expired segment is deleted within two retention check intervals", async () => {
      const full = await write(broker, { forMs: FULL_LOAD_MS, perSecond: Infinity });
      const perSecond = full.count / 2 / (FULL_LOAD_MS / 1000);
      note(`half of the load: ${Math.round(perSecond)} batches of ${BATCH_RECORDS} a second.`);
      const segmentWatch = new SegmentWatch(path.join(broker.directory, "expiring-0"));
      const watching = segmentWatch.run();
      const half = await write(broker, { forMs: HALF_LOAD_MS, perSecond });
      segmentWatch.stop();
      await watching;
      assert.ok(half.count > (perSecond * HALF_LOAD_MS) / 1000 / 2, "half of the load was written");
      const overdueMs = segmentWatch.maxOverdueMs([...full.ends, ...half.ends]);
      note(
        `${segmentWatch.deletedCount} segments went; the last to go was ${overdueMs} ms over its time.`,
      );
      assert.ok(segmentWatch.deletedCount > 5, "segments went");
      assert.ok(
        overdueMs <= 2 * CHECK_INTERVAL_MS + OBSERVATION_TOLERANCE_MS,
        `${overdueMs} ms after its retention`,
      );
    });
    await check("the cleaner kept compacting during the load", () => {
      const file = path.join(broker.directory, "cleaner-offset-checkpoint");
      assert.match(fs.readFileSync(file, "utf8"), /^compacted 0 [1-9]\d{3,}$/m);
    });
  },
};

/** The end offset of a batch and the timestamp of its records. */
interface BatchEnd {
  readonly offset: number;
  readonly timestamp: number;
}

/** Writes to both topics concurrently. Returns the batch count and the batch ends in `expiring`. */
async function write(
  broker: RunningBroker,
  { forMs, perSecond }: { forMs: number; perSecond: number },
): Promise<{ count: number; ends: BatchEnd[] }> {
  const startMs = performance.now();
  const ends: BatchEnd[] = [];
  let count = 0;
  const work = async (topic: string): Promise<void> => {
    using connection = await WireConnection.open(broker);
    let timestamp = 0;
    let batch: Uint8Array = new Uint8Array();
    for (;;) {
      const elapsedMs = performance.now() - startMs;
      if (elapsedMs > forMs) return;
      if (count > (perSecond * elapsedMs) / 1000) {
        await timers.setTimeout(2);
        continue;
      }
      count += 1;
      if (Date.now() - timestamp > POLL_MS) {
        timestamp = Date.now();
        batch = someRecords(timestamp);
      }
      const appended = await produce(connection, { topic, partition: 0 }, batch, { acks: 1 });
      assert.equal(appended?.error, "NONE");
      if (topic === "expiring")
        ends.push({ offset: appended.baseOffset + BATCH_RECORDS, timestamp });
    }
  };
  const topics = ["expiring", "compacted", "expiring", "compacted"];
  await Promise.all(topics.map(work));
  return { count, ends };
}

function someRecords(timestamp: number): Uint8Array {
  const value = new Uint8Array(VALUE_BYTES).fill(120);
  const records = Array.from({ length: BATCH_RECORDS }, () => ({
    timestamp,
    key: new TextEncoder().encode(String(Math.floor(Math.random() * KEYS))),
    value,
  }));
  return batchOf(records);
}

/** Polls a partition directory to record when its closed segments are deleted. */
class SegmentWatch {
  readonly #directory: string;
  /** The end offset of each closed segment and when it was last seen, by base offset. */
  readonly #closed = new Map<number, { readonly end: number; seenAt: number }>();
  #present = new Set<number>();
  #hasEnded = false;

  constructor(directory: string) {
    this.#directory = directory;
  }

  get deletedCount(): number {
    return this.#closed.size - this.#present.size;
  }

  stop(): void {
    this.#hasEnded = true;
  }

  async run(): Promise<void> {
    while (!this.#hasEnded) {
      const names = fs.readdirSync(this.#directory).filter((name) => name.endsWith(".log"));
      const bases = names.map((name) => Number.parseInt(name, 10)).toSorted((a, b) => a - b);
      const seenAt = Date.now();
      for (const [index, base] of bases.slice(0, -1).entries()) {
        this.#closed.set(base, { end: bases[index + 1]!, seenAt });
      }
      this.#present = new Set(bases.slice(0, -1));
      await timers.setTimeout(POLL_MS);
    }
  }

  /** Returns the longest time that any segment remained after its last record had expired. */
  maxOverdueMs(ends: readonly BatchEnd[]): number {
    const sorted = ends.toSorted((a, b) => a.offset - b.offset);
    const overdueMs = [...this.#closed.values()].map(({ end, seenAt }) => {
      const last = sorted.findLast(({ offset }) => offset <= end);
      return last === undefined ? -Infinity : seenAt - last.timestamp - RETENTION_MS;
    });
    return Math.max(...overdueMs);
  }
}
