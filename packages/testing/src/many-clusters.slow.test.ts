import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import * as v8 from "node:v8";
import * as vm from "node:vm";
import { Kafka } from "@naru/client";
import { startCluster } from "./index.ts";

const CLUSTERS = 100;
const WARM = 20;
/** Allows for some growth of V8's compiled code and internal tables. */
const GROWTH_BYTES_MAX = 10 * 2 ** 20;

v8.setFlagsFromString("--expose-gc");
const collect = vm.runInNewContext("gc") as () => void;

async function live(): Promise<void> {
  await using cluster = await startCluster();
  await cluster.createTopic("orders");
  await using kafka = new Kafka({ bootstrapServers: cluster.bootstrapServers });
  await kafka.producer().send({ topic: "orders", value: "a pen" });
}

/** Returns the active resources, such as sockets and timers, and the memory in use. */
async function left(): Promise<{ resources: string[]; bytes: number }> {
  // Sockets finish closing in the next few event-loop iterations.
  for (let turn = 0; turn < 10; turn += 1) await setTimeout(0);
  // V8 frees array buffers on another thread after a collection. The next one waits for that.
  collect();
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { resources: process.getActiveResourcesInfo(), bytes: heapUsed + arrayBuffers };
}

test("a hundred clusters leak no sockets, timers or memory", async () => {
  for (let count = 0; count < WARM; count += 1) await live();
  const before = await left();
  for (let count = WARM; count < CLUSTERS; count += 1) await live();
  const after = await left();
  assert.deepEqual(after.resources, before.resources);
  const growth = after.bytes - before.bytes;
  assert.ok(growth < GROWTH_BYTES_MAX, `${Math.round(growth / 1024)} KiB more`);
});
