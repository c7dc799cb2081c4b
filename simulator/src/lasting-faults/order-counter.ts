import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { SimulatedFiles } from "../streams/simulated-files.ts";
import { orders, SESSION_TIMEOUT_MS, totals, type Process, type Program } from "./program.ts";

const NAME = "streams";

/** An exactly-once streams application that counts the orders of each key. */
export function orderCounter(): Program {
  const filesByMachine = new Map<string, SimulatedFiles>();

  async function run({ machine, kafka, random, stopRequested }: Process): Promise<void> {
    // Half of the processes start with an empty disk, and restore their stores completely.
    if (!filesByMachine.has(machine) || random.integer(2) === 0)
      filesByMachine.set(machine, new SimulatedFiles());

    const builder = new StreamsBuilder();
    const counts = builder.stream(orders).groupByKey().count({ store: "counts" });
    counts.toStream().mapValues(String).to(totals);
    const streams = new KafkaStreams(kafka, builder, {
      applicationId: NAME,
      processingGuarantee: "exactly_once_v2",
      replicationFactor: 3,
      stateDir: "/state",
      openStorage: filesByMachine.get(machine)!.open,
    });

    await Promise.all([streams.start(), Promise.race([stopRequested, streams.ended])]);
    await streams.close();
  }

  // The session timeout is longer than the transaction timeout, which is 10 s for streams.
  return {
    name: NAME,
    processCount: 2,
    isClassicGroup: true,
    crashTimeoutMs: SESSION_TIMEOUT_MS,
    run,
  };
}

/** Reads the committed counts. Each is progress of the application on an input partition. */
export const totalsReader: Program = {
  name: "totals-reader",
  processCount: 1,
  crashTimeoutMs: undefined,

  async run({ world, kafka }) {
    const consumer = kafka.consumer({
      topics: [totals],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });

    for await (const { key, value } of consumer) {
      world.ledger.onCount(key!, Number(value));
      world.progress.onProgress(NAME, Number.parseInt(key!));
    }
  },
};
