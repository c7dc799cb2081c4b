/**
 * Joins orders and payments, and ships each paid order exactly once. The application is in shop.ts
 * and ship.ts. This file runs three instances of it, and kills them during processing.
 *
 *   npm start                                    with an embedded broker
 *   npm start -- --bootstrap-server HOST:PORT    with a cluster that does not have the topics yet
 *
 *   --orders N (default 6000)                    --kills N (default 6)
 *
 * Prints the tasks of each restarted instance, and finally confirms that each paid order was
 * shipped once. Exits with code 1 if a shipment is missing or duplicated.
 */
import assert from "node:assert/strict";
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import * as timers from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { startBroker } from "naru/broker";
import { Kafka } from "naru";
import { orders, payments, shipments } from "./shop.ts";

const { values } = parseArgs({
  options: {
    "bootstrap-server": { type: "string" },
    orders: { type: "string", default: "6000" },
    kills: { type: "string", default: "6" },
  },
});
const orderCount = Number(values.orders);
const killCount = Number(values.kills);
const PARTITIONS = 6;

await using broker =
  values["bootstrap-server"] === undefined ? await startBroker({ memory: true }) : undefined;
const bootstrapServers = values["bootstrap-server"] ?? broker!.bootstrapServers;
await using kafka = new Kafka({ bootstrapServers });
const admin = kafka.admin();
const producer = kafka.producer();
await admin.createTopics(
  [orders, payments, shipments].map(({ name }) => ({ name, numPartitions: PARTITIONS })),
);
const stateDir = fs.mkdtempSync(path.join(os.tmpdir(), "shipping-"));

const instances = await Promise.all([1, 2, 3].map(() => startInstance("started")));
const ids = Array.from({ length: orderCount }, (_, index) => String(index));
const paid = ids.filter((id) => !id.endsWith("7"));
// Payments are sent in reverse order, so one side of the join must survive kills in a state store.
const unordered = ids.slice();
const unpaid = paid.toReversed();
for (let round = 0; round <= killCount; round += 1) {
  const count = Math.ceil(orderCount / (killCount + 1));
  await producer.send(
    unordered
      .splice(0, count)
      .map((key) => ({ topic: orders, key, value: { item: "book", total: 12 } })),
  );
  await producer.send(
    unpaid.splice(0, count).map((key) => ({ topic: payments, key, value: { amount: 12 } })),
  );
  if (round === killCount) break;
  await timers.setTimeout(Math.random() * 100);
  const victim = instances.shift()!;
  victim.kill("SIGKILL");
  await once(victim, "exit");
  instances.push(await startInstance(`killed and started again, ${round + 1} of ${killCount}`));
}
while (!(await isAllCommitted())) await timers.setTimeout(200);
for (const instance of instances) instance.stdin!.end();
await Promise.all(instances.map((instance) => once(instance, "exit")));
fs.rmSync(stateDir, { recursive: true });

const shipped: string[] = [];
const consumer = kafka.consumer({ topics: [shipments] });
await consumer.forEach(({ key }) => shipped.push(key!), { until: "end" });
assert.deepEqual(shipped.sort(), paid.sort());
console.log(`Each of ${paid.length} paid orders was shipped once.`);

async function startInstance(label: string): Promise<ChildProcess> {
  const args = [
    ...process.execArgv,
    fileURLToPath(import.meta.resolve("./ship.ts")),
    bootstrapServers,
    stateDir,
  ];
  const child = spawn(process.execPath, args, { stdio: ["pipe", "pipe", "inherit"] });
  child.on("exit", (code) => assert.ok(!code, "an instance has failed"));
  console.log(`${label}: ${String(await once(child.stdout, "data")).trim()}`);
  return child;
}

async function isAllCommitted(): Promise<boolean> {
  const offsets = await admin.listConsumerGroupOffsets("shipping");
  return offsets.reduce((sum, { offset }) => sum + offset, 0) === ids.length + paid.length;
}
