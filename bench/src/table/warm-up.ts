import { temporaryTopic } from "../load/topics.ts";
import type { WarmTools } from "../load/warm-tools.ts";
import { countCpu } from "../measure/process-usage.ts";
import type { Report } from "../measure/report.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import type { Testbed } from "./testbed.ts";
import { KAFKA } from "./figure.ts";
import type { Load } from "./load.ts";
import {
  ONE_RECORD,
  rawCommits,
  rawFetch,
  rawProduce,
  SMALL_RECORDS,
  toolProduce,
} from "./loads.ts";

/** Throughput is still rising if a pass beats the best earlier pass by this factor. */
const STILL_RISING_FACTOR = 1.05;
const FLAT_PASSES = 3;
const PASSES_MAX = 30;
const NARU_PASSES_MAX = 4;

const rawLoads: readonly Load[] = [
  rawProduce("small", ONE_RECORD),
  rawProduce("large", SMALL_RECORDS),
  rawFetch("fetch", { ...SMALL_RECORDS, writtenMb: 8, readMb: 4 }),
  rawCommits("commit", 10),
];

/**
 * Runs load until the broker's requests per CPU-second level off, since both V8 and the JVM compile
 * just in time.
 */
export async function warmUp(report: Report, testbed: Testbed, name: string): Promise<void> {
  const broker = testbed.brokers.get(name)!;
  const startMs = performance.now();
  const rates: number[] = [];
  const isFlat = (): boolean =>
    Math.max(...rates.slice(-FLAT_PASSES)) <
    STILL_RISING_FACTOR * Math.max(...rates.slice(0, -FLAT_PASSES));
  // Naru is warm after a few seconds, so later increases are noise and would only waste time.
  const passesMax = name === KAFKA ? PASSES_MAX : NARU_PASSES_MAX;
  while (rates.length < passesMax && !isFlat()) rates.push(await runPass(testbed, broker));
  const seconds = Math.round((performance.now() - startMs) / 1_000);
  const rise = (Math.max(...rates) / rates[0]!).toFixed(1);
  report.line(`${name} was warmed up for ${seconds} s, and its rate rose ${rise} times.`);
  if (name === KAFKA && !isFlat()) report.warn("Apache Kafka's rate was still rising.");
}

/**
 * Returns a warm-up load that runs Kafka's producer perf tool. It covers newer API versions than
 * the pre-encoded requests, and warms up the tool's JVM.
 */
function toolLoad(tools: WarmTools): Load {
  const producer = { acks: "1", "batch.size": "4096" };
  return toolProduce("tool", tools, {
    partitions: 1,
    records: 8_000,
    recordBytes: 1_024,
    producer,
  });
}

/** Runs each load once, and returns the geometric mean of the requests per CPU-second. */
async function runPass(testbed: Testbed, broker: MeasuredBroker): Promise<number> {
  const loads = testbed.tools === undefined ? rawLoads : [...rawLoads, toolLoad(testbed.tools)];
  await using stack = new AsyncDisposableStack();
  let product = 1;
  for (const load of loads) {
    const trial = { broker, topic: testbed.newTopic(), lengthScale: 1 };
    stack.use(await temporaryTopic(broker, { topic: trial.topic, partitions: 1 }));
    await load.prepare?.(trial);
    const cpuSeconds = countCpu(broker.pid);
    product *= (await load.run(trial)).count / cpuSeconds();
  }
  return product ** (1 / loads.length);
}
