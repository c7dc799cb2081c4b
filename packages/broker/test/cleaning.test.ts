// Tests the log cleaner in a complete broker on a simulated machine.
import assert from "node:assert/strict";
import { suite, test } from "node:test";
import { slow } from "@naru/harness/test-size";

import { RecordBatchBuilder } from "@naru/protocol";
import { produceCall } from "@naru/protocol/messages/produce";

import { DATA_DIR } from "./crash-workload.ts";
import { withSimulatedBroker, type BrokerFixture } from "./world.ts";

const topicPartition = { topic: "balances", partition: 0 };
const compacted = {
  "cleanup.policy": "compact",
  "internal.segment.bytes": "1000",
  "min.cleanable.dirty.ratio": "0.01",
};
const config = { "log.cleaner.backoff.ms": "1000", "log.retention.check.interval.ms": "5000" };

async function put(world: BrokerFixture, key: string | null, value: string): Promise<void> {
  const builder = new RecordBatchBuilder().begin();
  builder.append({
    timestamp: world.sim.clock.nowMs(),
    key: key === null ? null : Buffer.from(key),
    value: Buffer.from(value),
  });
  const { error } = await world.client.produce(topicPartition, builder.build());
  assert.equal(error, "NONE");
}

/** Returns the name and size of each closed segment, sorted by base offset. */
function segments({ machine }: BrokerFixture): { name: string; bytes: number }[] {
  return machine.disk
    .list(`${DATA_DIR}/balances-0`)
    .filter(({ name }) => name.endsWith(".log"))
    .slice(0, -1);
}

suite("the log cleaner in a broker", () => {
  test("compacts a topic during writes, and resumes from its checkpoint after a crash", () =>
    withSimulatedBroker(
      async (world) => {
        assert.equal(await world.client.createTopic("balances", { configs: compacted }), "NONE");
        for (let count = 0; count < 200; count += 1) await put(world, `k${count % 5}`, `${count}`);
        await world.sim.clock.after(3_000);
        const closedBytes = segments(world).reduce((sum, { bytes }) => sum + bytes, 0);
        assert.ok(closedBytes < 1_000, `${closedBytes} bytes in closed segments`);
        const checkpoint = `${DATA_DIR}/cleaner-offset-checkpoint`;
        const text = Buffer.from(world.machine.disk.readWhole(checkpoint, 1_000)).toString();
        assert.match(text, /^0\n1\nbalances 0 \d+\n$/);
        assert.ok(world.lines.some((line) => /balances-0: compacted offsets 0 to/.test(line)));

        const again = await world.restart(world.machine.disk.crash(world.sim.node("x").random));
        for (let count = 0; count < 40; count += 1) await put(again, `k${count % 5}`, `${count}`);
        await again.sim.clock.after(3_000);
        const { records, endOffset } = await again.client.fetchAll(topicPartition);
        assert.equal(endOffset, 240);
        assert.deepEqual([...records.values()].slice(-5), ["35", "36", "37", "38", "39"]);
        assert.ok(!again.lines.some((line) => /compacted offsets 0 /.test(line)));
        await again.broker.close();
      },
      { config },
    ));

  test("starts compacting when a topic's cleanup.policy changes to compact", () =>
    withSimulatedBroker(
      async (world) => {
        const configs = { ...compacted, "cleanup.policy": "delete" };
        await world.client.createTopic("balances", { configs });
        for (let count = 0; count < 100; count += 1) await put(world, "k", `${count}`);
        await world.sim.clock.after(3_000);
        const before = segments(world).reduce((sum, { bytes }) => sum + bytes, 0);
        assert.equal(
          await world.client.setTopicConfig("balances", "cleanup.policy", "compact"),
          "NONE",
        );
        await world.sim.clock.after(3_000);
        const after = segments(world).reduce((sum, { bytes }) => sum + bytes, 0);
        assert.ok(after < before / 5, `${after} of ${before} bytes`);
        await world.broker.close();
      },
      { config },
    ));

  test("a compacted topic rejects a record without a key, with Kafka's error message", () =>
    withSimulatedBroker(async (world) => {
      await world.client.createTopic("balances", { configs: compacted });
      const builder = new RecordBatchBuilder().begin();
      builder.append({ timestamp: 0, key: null, value: Buffer.from("v") });
      const partitionData = [{ index: 0, records: builder.build() }];
      const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "balances", partitionData }] };
      const { responses } = await world.client.wire.call(produceCall, request, 12);
      const { errorCode, recordErrors } = responses[0]!.partitionResponses[0]!;
      assert.equal(errorCode, 87);
      assert.deepEqual(
        recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => [
          batchIndex,
          batchIndexErrorMessage,
        ]),
        [[0, "Compacted topic cannot accept message without key in topic partition balances-0"]],
      );
      await world.broker.close();
    }));

  // Goal: while compaction runs, an expired closed segment is deleted within two retention check
  // intervals. Method: throttle the cleaner so that it never finishes, and produce continuously.
  test("does not delay retention", slow, () =>
    withSimulatedBroker(
      async (world) => {
        const configs = {
          ...compacted,
          "cleanup.policy": "compact,delete",
          "retention.ms": "60000",
        };
        await world.client.createTopic("balances", { configs });
        const sentMs: number[] = [];
        for (let count = 0; count < 600; count += 1) {
          sentMs.push(world.sim.clock.nowMs());
          await put(world, `k${count}`, "v".repeat(50));
          await world.sim.clock.after(500);
          const nowMs = world.sim.clock.nowMs();
          const bases = segments(world).map(({ name }) => Number(name.slice(0, 20)));
          for (const nextBase of bases.slice(1)) {
            const ageMs = nowMs - sentMs[nextBase - 1]!;
            assert.ok(ageMs <= 60_000 + 2 * 5_000, `a segment before ${nextBase}: ${ageMs} ms`);
          }
        }
        assert.ok(world.lines.some((line) => line.includes("balances-0: compacted")));
        assert.ok((await world.client.offset(topicPartition, -2)) > 300);
        await world.broker.close();
      },
      { config: { ...config, "log.cleaner.io.max.bytes.per.second": "300" } },
    ),
  );
});
