// Tests a user-defined runtime that has only the members of the first release's interface.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Admin, Cluster, Producer } from "@naru/client";
import type { Runtime } from "@naru/runtime";
import { memoryRuntime } from "@naru/runtime/node";

function only(part: object, names: string) {
  const methods = names.split(" ").map((name) => [name, Reflect.get(part, name).bind(part)]);
  return Object.freeze(Object.fromEntries(methods));
}

function firstRuntime() {
  const { clock, disk, network, random, workers } = memoryRuntime();
  return {
    clock: only(clock, "nowMs monotonicMs schedule after atEndOfTurn"),
    network: only(network, "listen connect"),
    workers: only(workers, "run close"),
    disk,
    random,
  } as Runtime;
}

test("a broker and a client run on a first-release runtime, including after a restart", async () => {
  const runtime = firstRuntime();
  for (const offset of [0, 1]) {
    await using broker = await startBroker({ dataDir: "/data", runtime });
    const cluster = new Cluster({ runtime, bootstrapServers: broker.bootstrapServers });
    if (offset === 0) await new Admin(cluster).createTopic({ name: "a" });
    const producer = new Producer(cluster, { lingerMs: 5 });
    assert.equal((await producer.send({ topic: "a", value: "v" })).offset, offset);
    await producer.close();
    cluster.close();
  }
});
