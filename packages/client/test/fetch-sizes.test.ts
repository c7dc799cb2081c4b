// Goal: fetches grow for a backlog only when that is safe, and kept records never change.
// Method: a consumer reads a backlog from Naru's broker in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerOptions, ConsumerRecord } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";

const MIB = 1_048_576;
const earliest = { topics: ["t"], autoOffsetReset: "earliest" } as const;

test("fetches grow for a fast loop, within the configured sizes", slow, () =>
  withSimulatedBroker(1, async (_, kafka) => {
    const value = Buffer.alloc(MIB - 1_000);
    await kafka.producer().send(Array.from({ length: 9 }, () => ({ topic: "t", value })));

    /** Returns the size of the largest fetch. A batch never spans two fetches. */
    const largestMib = async (options: ConsumerOptions): Promise<number> => {
      await using consumer = kafka.consumer({ ...earliest, ...options });
      let largest = 0;
      for await (const { records } of consumer.batches({ until: "end" })) {
        largest = Math.max(largest, records.length);
      }
      return largest;
    };

    assert.equal(await largestMib({}), 8);
    assert.equal(await largestMib({ fetchMaxBytes: 15 * MIB }), 3);
    assert.equal(await largestMib({ maxPartitionFetchBytes: MIB }), 1);
  }),
);

test("fetches do not grow for a slow loop, which would delay other partitions", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const value = Buffer.alloc(MIB - 1_000);
    await kafka.producer().send(Array.from({ length: 6 }, () => ({ topic: "t", value })));

    await using consumer = kafka.consumer(earliest);
    for await (const { offset } of consumer.records({ until: "end" })) {
      await sim.clock.after(1_000);
      assert.ok(consumer.metrics()["bytes-consumed-total"] <= (offset + 2) * MIB);
    }
  }));

test("later fetches do not overwrite the records that the application keeps", slow, () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    const textOf = (partition: number, offset: number): string =>
      `${partition}:${offset}`.padEnd(offset % 2 === 0 ? 100 : 2_000, String(offset));
    // Small batches are copied out of their response, and large ones are not.
    for (const [part, batchSize] of [8_000, 70_000].entries()) {
      const records = Array.from({ length: 1_500 }, (_, index) => {
        const partition = index % 2;
        const text = textOf(partition, 750 * part + (index >> 1));
        return {
          topic: "t",
          partition,
          key: text.slice(0, 9),
          value: text,
          headers: { h: text.slice(0, 9) },
        };
      });
      await kafka.producer({ batchSize }).send(records);
    }

    for (const lazy of [true, false]) {
      await using consumer = kafka.consumer({ ...earliest, maxPartitionFetchBytes: 150_000 });
      const kept: ConsumerRecord[] = [];
      for await (const record of consumer.records({ until: "end", lazy })) {
        // Responses also arrive while earlier ones are partly read.
        if (kept.push(record) % 70 === 0) await sim.clock.after(20);
      }

      assert.equal(kept.length, 3_000);
      for (const { partition, offset, key, value, raw, headers } of kept) {
        const text = textOf(partition, offset);
        const parts = [value, raw.value, key, headers[0]![1]].map(String);
        assert.deepEqual(parts, [text, text, text.slice(0, 9), text.slice(0, 9)]);
      }
    }
  }),
);
