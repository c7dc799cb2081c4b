import assert from "node:assert/strict";
import { test } from "node:test";
import { batch, Broker } from "./scripted-log.fixture.ts";

for (const lazy of [true, false]) {
  test(`a batch names its partition and high watermark, and is iterable: lazy ${lazy}`, async () => {
    const broker = await Broker.start(2);
    broker.respond = (offset, partition) =>
      offset === 0 && partition === 1 ? { records: batch(0, 2) } : undefined;
    const consumer = broker.consumer();
    const first = async () => {
      for await (const each of consumer.batches({ lazy })) return each;
      return assert.fail("the loop ended");
    };
    const found = await broker.cluster.run(first());
    assert.deepEqual([found.topic, found.partition, found.highWatermark], ["t", 1, 10]);
    assert.equal(found.origin.groupId, null);
    assert.deepEqual(
      Array.from(found, ({ value }) => String(value)),
      ["0", "1"],
    );
    assert.equal(Object.hasOwn(found.records[0]!, "value"), !lazy);
    await broker.cluster.run(consumer.close());
  });
}
