import { startBroker } from "@naru/broker";
import { Kafka, type Admin } from "@naru/client";
import { startMonitor, type Sight } from "@naru/monitor";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Caller } from "../src/caller.ts";
import type { HandlerContext } from "../src/handler-context.ts";
import { Input } from "../src/input.ts";

export interface ConsoleRig {
  readonly kafka: Kafka;
  readonly admin: Admin;
  /** Refreshes the monitor, and returns the context of a request with these fields. */
  readonly request: (fields?: object, sight?: Sight) => Promise<HandlerContext>;
}

const config = {
  "offsets.topic.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};
const logs = [
  { topic: "orders", partition: 0, endOffset: 9, offset: 5 },
  { topic: "orders", partition: 1, endOffset: 7, offset: 1 },
  { topic: "refunds", partition: 0, endOffset: 20, offset: 17 },
];

/**
 * Runs a test in virtual time. Group "shop" has committed the offsets in `logs`, and orders-0
 * starts at offset 2. A record's timestamp is its offset in seconds. Topic "audit" is empty.
 */
export function withConsole(program: (rig: ConsoleRig) => Promise<void>): Promise<void> {
  const runtime = simulatedRuntime({ seed: 1 });

  return runtime.run(async () => {
    await using broker = await startBroker({ runtime, config });
    await using kafka = new Kafka({ ...broker.clientOptions(), runtime, logger: silentLogger });
    await fill(kafka);

    await using monitor = await startMonitor(kafka, { alertAfter: ["shop=36500d"] });
    const caller = new Caller(kafka, null);
    const request = async (fields: object = {}, sight?: Sight): Promise<HandlerContext> => {
      await monitor.refresh();
      return {
        input: new Input(fields),
        caller,
        view: monitor.view(sight),
        monitor,
        filterWorkers: () => Promise.reject(new Error("These tests read no records.")),
        registry: undefined,
        signal: new AbortController().signal,
      };
    };

    await program({ kafka, admin: caller.admin, request });
  });
}

async function fill(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  for (const [name, numPartitions] of Object.entries({ orders: 2, refunds: 1, audit: 4 }))
    await admin.createTopic({ name, numPartitions, configs: { "retention.ms": "-1" } });

  const records = logs.flatMap(({ topic, partition, endOffset }) =>
    Array.from({ length: endOffset }, (_, offset) => ({
      topic,
      partition,
      value: "x",
      timestamp: offset * 1_000,
    })),
  );
  await kafka.producer().sendAll(records);

  await admin.deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 2 }]);
  await admin.alterConsumerGroupOffsets(
    "shop",
    logs.map(({ topic, partition, offset }) => ({ topic, partition, offset })),
  );
}
