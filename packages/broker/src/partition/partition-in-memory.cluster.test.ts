import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { TOPIC_ID, batch } from "../log/log.fixture.ts";
import {
  FileLimits,
  HotTail,
  Log,
  SyncQueue,
  WriteScheduler,
  defaultLogConfig,
} from "../log/log.ts";
import { Partition } from "./partition.ts";
import { image } from "./partition.fixture.ts";

// Goal: a partition with an in-memory log does not starve the event loop.
// Method: each response callback sends the next append and schedules a `setImmediate`, which must
// run before the next response.
test("back-to-back appends to an in-memory log complete in separate event-loop iterations", async () => {
  const partition = await inMemory();
  const seen: string[] = [];
  await new Promise<void>((resolve) => {
    const append = (count: number): void => {
      partition.append({
        bytes: batch(),
        requiredAcks: -1,
        origin: "client",
        done: (error, { firstOffset }) => {
          seen.push(`${firstOffset} ${error}`);
          if (count === 3) return resolve();
          append(count + 1);
          setImmediate(() => seen.push("immediate"));
        },
      });
    };
    append(1);
  });
  assert.deepEqual(seen, ["0 NONE", "immediate", "1 NONE", "immediate", "2 NONE"]);
});

async function inMemory(): Promise<Partition> {
  const runtime = withMemoryDisk(nodeRuntime());
  const onDiskFailure = (error: unknown): never => assert.fail(String(error));
  const log = await Log.open({
    runtime,
    logger: silentLogger,
    directory: "/data/orders-0",
    topic: "orders",
    partition: 0,
    topicId: TOPIC_ID,
    config: defaultLogConfig,
    recoveryPoint: 0,
    logStartOffset: 0,
    cleanShutdown: false,
    tail: new HotTail(1_048_576),
    fileLimits: new FileLimits(),
    syncParent: async () => {},
    syncQueue: new SyncQueue(),
    scheduler: new WriteScheduler(runtime.clock),
    decompressedBatchBytesMax: 1_048_576,
    onDiskFailure,
  });
  const partition = new Partition({
    topic: "orders",
    index: 0,
    topicId: TOPIC_ID,
    log,
    clock: runtime.clock,
    nodeId: 1,
    acksAllFlush: "disk",
    onDiskFailure,
  });
  partition.applyMetadata(image({}), 1);
  return partition;
}
