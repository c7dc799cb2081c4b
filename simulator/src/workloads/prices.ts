import { batchesIn, RecordCursor } from "@naru/protocol";
import type { Findings } from "../checkers.ts";
import { BROKERS } from "../simulated-cluster.ts";
import { PATIENCE_MS, patient, type Stage, type Workload } from "./workload.ts";

const TOPIC = "prices";
const KEYS = 8;

/** A compacted topic. Each replica cleans by itself, and all must keep each key's last value. */
export class Prices implements Workload {
  readonly topics = [
    {
      name: TOPIC,
      numPartitions: 1,
      configs: { "cleanup.policy": "compact", "segment.ms": "10000" },
    },
  ];
  readonly #stage: Stage;
  readonly #latest = new Map<string, string>();

  constructor(stage: Stage) {
    this.#stage = stage;
  }

  async run(): Promise<void> {
    const { cluster, calm } = this.#stage;
    const { clock, random } = cluster.sim;
    await using kafka = cluster.kafka("writer", patient);
    const producer = kafka.producer({ deliveryTimeoutMs: PATIENCE_MS, maxBlockMs: PATIENCE_MS });
    for (let number = 0; !calm.aborted; number += 1) {
      const key = `k${random.integer(KEYS)}`;
      const value = `${key}=${number}`;
      await producer.send({ topic: TOPIC, key, value });
      this.#latest.set(key, value);
      await clock.after(random.integer(4_000));
    }
  }

  async check(): Promise<Findings> {
    return BROKERS.flatMap((name) => {
      const values = [...this.#valuesOn(name)];
      return [...this.#latest].flatMap(([key, value]) => {
        const found = values.findLast((each) => each.startsWith(`${key}=`));
        return found === value ? [] : [`replicas differ: ${name} has ${found}, expected ${value}.`];
      });
    });
  }

  *#valuesOn(name: string): Generator<string> {
    // In the middle of a cleaning a segment has the ending .log.swap.
    const segments = this.#stage.cluster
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
        yield Buffer.from(recordsBytes).toString(
          "utf8",
          record.valueAt,
          record.valueAt + record.valueLength,
        );
      }
    }
  }
}
