import { runTool } from "../brokers/apache-kafka.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";

const CLASS = "org.apache.kafka.tools.ConsumerPerformance";

/** Runs kafka-consumer-perf-test. Returns records per second, excluding the time to join. */
export async function consumerPerfTest(
  broker: MeasuredBroker,
  { topic, records }: { readonly topic: string; readonly records: number },
  run = runTool,
): Promise<number> {
  const options = {
    "--bootstrap-server": broker.bootstrap,
    "--topic": topic,
    "--messages": String(records),
  };
  const args = Object.entries(options).flat();
  const text = await run(CLASS, args);
  const [head = "", line = ""] = text.trimEnd().split("\n").slice(-2);
  const column = head.split(", ").findIndex((name) => name.startsWith("fetch.nMsg.sec"));
  const found = Number(line.split(", ")[column]);
  if (found > 0) return found;
  throw new Error(`kafka-consumer-perf-test: '${text.slice(-500)}', expected its figures.`);
}
