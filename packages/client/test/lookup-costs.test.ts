// What the cross-check adds to an offset lookup with real brokers.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Runtime } from "@naru/runtime";
import { withTopic } from "./stale-cluster.ts";

/** Returns a runtime that calls `onBytes` for everything that it receives. */
function counting(runtime: Runtime, onBytes: (count: number) => void): Runtime {
  const network: Runtime["network"] = Object.create(runtime.network);
  network.connect = (address, receiver) =>
    runtime.network.connect(address, {
      receiveInto: () => undefined,
      received(bytes) {
        onBytes(bytes.length);
        receiver.received(bytes);
      },
      drained: () => receiver.drained(),
      closed: (error) => receiver.closed(error),
    });
  return Object.create(runtime, { network: { value: network } });
}

test("a lookup in a large topic receives less than 1 KB, and still detects a stale leader", () =>
  withTopic(async (stale, cluster) => {
    const replicasAssignments = Array.from({ length: 12 }, () => [1, 2, 3]);
    await cluster.createTopic("large", { replicasAssignments });
    let receivedBytes = 0;
    const runtime = counting(cluster.runtime("app"), (count) => (receivedBytes += count));
    const consumer = stale.connect("app", { runtime }).consumer({});
    const partition = { topic: "large", partition: 7 };
    await consumer.endOffsets([partition]);

    receivedBytes = 0;
    await consumer.endOffsets([partition]);
    assert.ok(receivedBytes < 1_000, `received ${receivedBytes} bytes`);

    await stale.isolate();
    await stale
      .connectToOthers()
      .producer()
      .send({ ...partition, value: "a" });
    assert.deepEqual(await consumer.endOffsets([partition]), [{ ...partition, offset: 1 }]);
  }));
