import { messageOf } from "@naru/runtime";
import { PARTITIONS } from "../workloads/workload.ts";
import { invoices, orders, type Process, type Program } from "./program.ts";

const WRITE_INTERVAL_MS = 3_000;
/** The default of `transaction.timeout.ms`. */
const TRANSACTION_TIMEOUT_MS = 60_000;

/** Writes orders to each partition, independently of the other partitions. */
export function orderWriter(name: string, { restarts }: { restarts: boolean }): Program {
  const sequences = PARTITIONS.map(() => 0);

  async function run(process: Process): Promise<void> {
    const { ledger, progress } = process.world;
    const producer = process.kafka.producer();

    const write = async (partition: number): Promise<void> => {
      const key = `${partition} ${name}`;
      const sequence = (sequences[partition]! += 1);
      await producer.send({ topic: orders.name, partition, key, value: String(sequence) });

      ledger.onAcknowledged(key, sequence);
      progress.onProgress(name, partition);
    };
    await Promise.all(PARTITIONS.map((partition) => repeat(process, () => write(partition))));
  }

  return { name, processCount: 1, crashTimeoutMs: restarts ? 0 : undefined, run };
}

/** Writes to all partitions in each transaction. */
export const transactionalWriter: Program = {
  name: "transactional-writer",
  processCount: 1,
  crashTimeoutMs: TRANSACTION_TIMEOUT_MS,

  run(process) {
    const { world, program, kafka } = process;
    const producer = kafka.producer({ transactionalId: program });
    const records = PARTITIONS.map((partition) => ({ topic: invoices.name, partition, value: "" }));

    return repeat(process, async () => {
      await producer.transaction((transaction) => transaction.send(records));
      for (const partition of PARTITIONS) world.progress.onProgress(program, partition);
    });
  },
};

/** Repeats a write until the process must stop. A failed write only counts as a wait. */
async function repeat(
  { world, machine, kafka, random, stopRequested }: Process,
  write: () => Promise<void>,
): Promise<void> {
  const isStopping = stopRequested.then(() => true);
  const pause = (): Promise<void> => kafka.runtime.clock.after(random.integer(WRITE_INTERVAL_MS));

  do {
    await write().catch((error: unknown) => world.report(`  ${machine}: ${messageOf(error)}`));
  } while ((await Promise.race([isStopping, pause()])) !== true);
}
