import * as path from "node:path";
import { output } from "@naru/harness/processes";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import { cpuSecondsOf } from "../measure/process-usage.ts";

const script = path.join(import.meta.dirname, "reader.ts");
const LIMIT_MS = 120_000;

export interface ReadFigures {
  readonly seconds: number;
  readonly bytes: number;
  readonly cpuSeconds: number;
}

/** Reads `bytes` bytes from the beginning of a topic, in a child process. */
export async function readTopic(
  broker: MeasuredBroker,
  options: { topic: string; partitions: number; bytes: number },
): Promise<ReadFigures> {
  const { topic, partitions, bytes } = options;
  const words = [broker.port, topic, partitions, Math.floor(bytes)].map(String);
  const before = cpuSecondsOf(broker.pid);
  const text = await output(process.execPath, [...process.execArgv, script, ...words], {
    limitMs: LIMIT_MS,
  });
  const cpuSeconds = cpuSecondsOf(broker.pid) - before;
  return { ...(JSON.parse(text) as { seconds: number; bytes: number }), cpuSeconds };
}
