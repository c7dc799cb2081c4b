import type { Findings } from "./checkers.ts";
import { copyDirectory, restoreDirectory, savedRecords } from "./disk-damage.ts";
import { shuffledBrokers } from "./nemesis.ts";
import { BROKERS, type SimulatedCluster } from "./simulated-cluster.ts";
import { PARTITIONS, longTimeouts, readAll } from "./workloads/workload.ts";

const TOPIC = "orders";
const SETTLE_MS = 12_000;

/**
 * Runs a scenario with damage that no broker can detect: the last leader restarts from a disk
 * snapshot taken during the same process lifetime. Each acknowledged record must be in the log or
 * in a saved file.
 */
export async function simulateHiddenDamage(cluster: SimulatedCluster): Promise<Findings> {
  const { clock, random } = cluster.sim;
  const [victim, ...others] = shuffledBrokers(random);
  await cluster.startAll();
  const kafka = cluster.kafka("writer", longTimeouts);
  await kafka.admin().createTopic({
    name: TOPIC,
    numPartitions: PARTITIONS.length,
    replicationFactor: 3,
    configs: { "segment.ms": "5000" },
  });
  const producer = kafka.producer();
  const acknowledged: string[] = [];
  const write = async (): Promise<void> => {
    for (let count = 1 + random.integer(20); count > 0; count -= 1) {
      await clock.after(random.integer(1_000));
      const value = `<${acknowledged.length}>`;
      await producer.send({ topic: TOPIC, partition: random.integer(PARTITIONS.length), value });
      acknowledged.push(value);
    }
  };
  await write();
  const copy = copyDirectory(cluster.disk(victim));
  await write();
  for (const name of [...others, victim]) {
    cluster.losePower(name);
    await clock.after(SETTLE_MS);
  }
  await restoreDirectory(cluster.disk(victim), copy);
  await cluster.start(victim);
  await cluster.startAll();
  await cluster.waitUntilInSync(kafka, [TOPIC]);
  const log = new Set((await readAll(kafka, TOPIC)).map(({ value }) => value));
  const saved = BROKERS.map((name) => savedRecords(cluster.disk(name))).join();
  return acknowledged
    .filter((value) => !log.has(value) && !saved.includes(value))
    .map((value) => `lost write: '${value}' is neither in the log nor in a saved file.`);
}
