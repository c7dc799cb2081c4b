import { batchesIn, RecordCursor } from "@naru/protocol";
import type { Findings } from "../checkers.ts";
import { BROKERS } from "../simulated-cluster.ts";
import {
  RECOVERY_TIMEOUT_MS,
  longTimeouts,
  type WorkloadContext,
  type Workload,
} from "./workload.ts";

const TOPIC = "prices";
const KEY_COUNT = 8;

/**
 * Writes to a compacted topic. Each replica compacts independently, and all must agree on every
 * key.
 */
export class CompactionWorkload implements Workload {
  readonly topics = [
    {
      name: TOPIC,
      numPartitions: 1,
      configs: {
        "cleanup.policy": "compact",
        "segment.ms": "5000",
        "min.cleanable.dirty.ratio": "0.01",
      },
    },
  ];
  readonly #context: WorkloadContext;
  readonly #latest = new Map<string, string | null>();

  constructor(context: WorkloadContext) {
    this.#context = context;
  }

  async run(): Promise<void> {
    const { cluster, faultsEnded } = this.#context;
    const { clock, random } = cluster.sim;
    await using kafka = cluster.kafka("writer", longTimeouts);
    const producer = kafka.producer({
      deliveryTimeoutMs: RECOVERY_TIMEOUT_MS,
      maxBlockMs: RECOVERY_TIMEOUT_MS,
    });
    for (let number = 0; !faultsEnded.aborted; number += 1) {
      // Old keys are not written again, so that no later value hides a missed tombstone.
      const key = `k${Math.floor(number / 4) + random.integer(KEY_COUNT)}`;
      const value = random.integer(3) === 0 ? null : `${key}=${number}`;
      await producer.send({ topic: TOPIC, key, value });
      this.#latest.set(key, value);
      await clock.after(random.integer(4_000));
    }
  }

  async check(): Promise<Findings> {
    return BROKERS.flatMap((name) => {
      const values = new Map(this.#recordsOn(name));
      return [...this.#latest].flatMap(([key, value]) => {
        const found = values.get(key) ?? null;
        return found === value ? [] : [`replicas differ: ${name} has ${found}, expected ${value}.`];
      });
    });
  }

  *#recordsOn(name: string): Generator<[string, string | null]> {
    // During compaction, a segment can have the suffix .log.swap.
    const segments = this.#context.cluster
      .disk(name)
      .syncedFiles(`/data/${TOPIC}-0`, /\.log(\.swap)?$/);
    const batches = segments.flatMap((bytes) =>
      Array.from(batchesIn(bytes), ({ baseOffset, recordsBytes }) => ({
        baseOffset,
        recordsBytes,
      })),
    );
    for (const { recordsBytes } of batches.toSorted((a, b) => a.baseOffset - b.baseOffset)) {
      const record = new RecordCursor(recordsBytes);
      while (!record.isAtEnd && record.next()) {
        const text = (at: number, length: number): string =>
          Buffer.from(recordsBytes).toString("utf8", at, at + length);
        const value = record.valueLength < 0 ? null : text(record.valueAt, record.valueLength);
        yield [text(record.keyAt, record.keyLength), value];
      }
    }
  }
}
