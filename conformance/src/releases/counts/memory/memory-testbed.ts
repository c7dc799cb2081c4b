import { execFile } from "node:child_process";
import * as path from "node:path";
import { promisify } from "node:util";
import { messageOf, silentLogger } from "@naru/runtime";
import type { MemoryMeasurement } from "../compare.ts";
import { loadPackages } from "../packages.ts";
import { JAVA_BATCHES } from "../program.ts";
import { INPUT } from "../records.ts";
import { BROKER_CONFIG } from "../testbed.ts";
import { BACKLOG_RECORD_COUNT, type MemoryProgram } from "./programs.ts";

const APPLICATION = path.join(import.meta.dirname, "application.ts");
const NODE_FLAGS = [
  "--conditions=@naru/source",
  // By default, V8 sizes the generations by the machine's memory and the measured allocation rate.
  "--min-semi-space-size=16",
  "--max-semi-space-size=16",
  "--initial-old-space-size=1024",
  // Background compilation and collection would make the result depend on the machine's load.
  "--single-threaded",
  // TurboFan allocates some closures in the young generation instead. With it, the result of an
  // OpenTelemetry program varies threefold with the moment at which a function is optimized.
  "--no-turbofan",
  // Whether V8 pretenures an allocation site depends on the moment of the first collection.
  "--no-allocation-site-pretenuring",
];

/** A real broker with a backlog. Each program runs in a new process, which has its own heap. */
export interface MemoryTestbed extends AsyncDisposable {
  measure(program: MemoryProgram): Promise<MemoryMeasurement>;
}

/** Starts the broker of a checkout in this process, and writes the backlog. */
export async function startMemoryTestbed(checkout: string): Promise<MemoryTestbed> {
  const naru = await loadPackages(checkout);
  const broker = await naru.broker.startBroker({ port: 0, config: BROKER_CONFIG });
  const { bootstrapServers } = broker;

  await using kafka = new naru.client.Kafka({ bootstrapServers, logger: silentLogger });
  await kafka.admin().createTopics([{ name: INPUT, numPartitions: 6 }]);
  const backlog = Array.from({ length: BACKLOG_RECORD_COUNT }, (_, id) => ({
    topic: INPUT,
    key: `${id % 1_000}`,
    value: `${id}`.padEnd(100),
  }));
  await kafka.producer(JAVA_BATCHES).sendAll(backlog);

  return {
    async measure({ name }) {
      const args = [...NODE_FLAGS, APPLICATION, checkout, bootstrapServers, name];
      try {
        const { stdout } = await promisify(execFile)(process.execPath, args);
        return { oldBytesPerRecord: JSON.parse(stdout) as number };
      } catch (error) {
        const message = messageOf(error);
        return { oldBytesPerRecord: 0, failure: /^\w*Error\b.*/m.exec(message)?.[0] ?? message };
      }
    },
    [Symbol.asyncDispose]: () => broker.close(),
  };
}
