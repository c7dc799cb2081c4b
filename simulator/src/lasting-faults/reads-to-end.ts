import type { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { messageOf } from "@naru/runtime";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { pick } from "../nemesis.ts";
import { SimulatedFiles } from "../streams/simulated-files.ts";
import { PARTITIONS } from "../workloads/workload.ts";
import type { Sequences } from "./ledger.ts";
import { connect, orders, type World } from "./program.ts";

const READ_INTERVAL_MS_MAX = 30_000;

/** Each reads the orders, and returns the records that it has when it reports the end. */
const readers: Readonly<Record<string, (kafka: Kafka, name: string) => Promise<Sequences>>> = {
  async "until-end"(kafka) {
    const read = new Map<string, number>();
    await using consumer = kafka.consumer({ topics: [orders], autoOffsetReset: "earliest" });

    for await (const { key, value } of consumer.records({ until: "end" }))
      read.set(key!, Number(value));
    return read;
  },

  async "caught-up-start"(kafka) {
    const cache = new Map<string, number>();
    const listeners = new KafkaListeners(kafka);
    listeners.listen(orders, {}, (value, { key }) => void cache.set(key!, Number(value)));

    await listeners.start();
    const read = new Map(cache);

    await listeners.close();
    return read;
  },

  async "global-table"(kafka, applicationId) {
    const builder = new StreamsBuilder();
    const table = builder.globalTable(orders);
    const options = { applicationId, stateDir: "/state", openStorage: new SimulatedFiles().open };
    await using streams = new KafkaStreams(kafka, builder, options);
    await streams.start();

    const read = new Map<string, number>();
    for await (const [key, value] of streams.store<string, string>(table).all())
      read.set(key, Number(value));
    return read;
  },
};

/**
 * Starts reads to the end until the signal aborts, and waits for them. Half of the reads use a new
 * client. The others share one that is idle in between, so that its metadata can predate the fault.
 */
export async function runReadsToEnd(world: World, signal: AbortSignal): Promise<void> {
  const { cluster, ledger, progress, report } = world;
  const random = cluster.sim.random.fork("reads to the end");
  const shared = connect(world, "shared-reader", random).kafka;

  const readOnce = async (index: number): Promise<void> => {
    const kind = pick(random, Object.keys(readers));
    const name = `${kind}-${index}`;
    const kafka = random.integer(2) === 0 ? shared : connect(world, name, random).kafka;

    report(`  ${name} starts with ${kafka === shared ? "the shared" : "a new"} client`);
    progress.start(name, PARTITIONS);
    await readers[kind]!(kafka, name).then(ledger.beginRead(name), (error: unknown) =>
      ledger.add("client error", name, messageOf(error)),
    );
    progress.stop(name);

    if (kafka !== shared) await kafka.close();
  };

  const reads: Promise<void>[] = [];
  while (!signal.aborted) {
    reads.push(readOnce(reads.length + 1));
    await cluster.sim.clock.after(random.integer(READ_INTERVAL_MS_MAX));
  }
  await Promise.all(reads);
}
