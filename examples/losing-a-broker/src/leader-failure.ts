import { readFile } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { Kafka } from "naru";
import { startCluster } from "naru/testing";

export interface Settings {
  readonly acks: "all" | "1";
  readonly minInsyncReplicas: number;
}

export interface Outcome extends Settings {
  readonly acknowledged: number;
  /** Number of acknowledged records that are missing from the topic. */
  readonly lost: number;
  /** The longest time without an acknowledgement. */
  readonly silenceMs: number;
}

const TOPIC = "flights";
const AT_ONCE = 100;
const PAUSE_MS = 5;
/** How long the leader is partitioned from the other brokers before it loses power. */
const CUT_OFF_MS = 50;

/** Produces all flights while the partition leader fails, and counts the lost records. */
export async function runLeaderFailure(settings: Settings): Promise<Outcome> {
  await using cluster = await startCluster();
  await cluster.createTopic(TOPIC, {
    numPartitions: 1,
    configs: { "min.insync.replicas": String(settings.minInsyncReplicas) },
  });
  await using kafka = new Kafka({ bootstrapServers: cluster.bootstrapServers });
  const producer = kafka.producer({ acks: settings.acks });
  const flights = await readFlights();

  const acknowledged = new Set<string>();
  let lastMs = performance.now();
  let silenceMs = 0;
  const write = async (values: readonly string[]): Promise<void> => {
    await producer.send(values.map((value) => ({ topic: TOPIC, value })));
    for (const value of values) acknowledged.add(value);
    silenceMs = Math.max(silenceMs, performance.now() - lastMs);
    lastMs = performance.now();
  };

  const loseTheLeader = async (): Promise<void> => {
    const leader = await cluster.leader(TOPIC, 0);
    const others = cluster.brokers.filter((broker) => broker !== leader);
    cluster.disconnect(
      [leader.id],
      others.map(({ id }) => id),
    );
    await setTimeout(CUT_OFF_MS);
    await leader.losePower();
  };

  const writes: Promise<void>[] = [];
  let loss: Promise<void> | undefined;
  for (let from = 0; from < flights.length; from += AT_ONCE) {
    if (from >= flights.length / 2) loss ??= loseTheLeader();
    writes.push(write(flights.slice(from, from + AT_ONCE)));
    await setTimeout(PAUSE_MS);
  }
  await Promise.all([loss, ...writes]);

  await cluster.heal();
  await cluster.until((state) => state.topic(TOPIC).isInSync);
  const found = new Set(await cluster.values(TOPIC));
  const lost = [...acknowledged].filter((value) => !found.has(value)).length;
  return { ...settings, acknowledged: acknowledged.size, lost, silenceMs };
}

/** Returns US domestic flights as JSON strings, each with a unique number. */
async function readFlights(): Promise<string[]> {
  const file = new URL("../data/flights-20k.json", import.meta.resolve("vega-datasets"));
  const flights = JSON.parse(await readFile(file, "utf8")) as object[];
  return flights.map((flight, number) => JSON.stringify({ number, ...flight }));
}
