import { connect } from "../cluster/access.ts";
import type { LabCluster } from "../cluster/lab-cluster.ts";
import { LabTopics } from "../cluster/lab-topics.ts";
import { waitUntil } from "../cluster/wait-until.ts";
import { RECOVERY_LIMIT_MS } from "../failures/trial.ts";
import { partitionCountOf, type Settings } from "../goals/settings.ts";
import { consume } from "../load/consume.ts";
import { jsonOrders } from "../load/payloads.ts";
import { checkBrokerCount } from "../speed/speed-bench.ts";
import { indexes, median } from "../statistics.ts";

export const RECORDS_PER_SECOND = 4_000;
const LOAD_MS = 500;
const RECORD_COUNT = (RECORDS_PER_SECOND * LOAD_MS) / 1_000;

export interface SteadyLoadResult {
  readonly batchesPerSecond: number;
  /** Median time from the `send` call to a consumer's receipt of the record. */
  readonly latencyMs: number;
}

/**
 * Sends 1 KB records with distinct keys at a fixed rate, and consumes them. The cluster must run in
 * virtual time, because the load relies on exact timers and leaves its topic behind.
 */
export async function runSteadyLoad(
  cluster: LabCluster,
  { settings, signal }: { readonly settings: Settings; readonly signal: AbortSignal },
): Promise<SteadyLoadResult> {
  const { clock } = cluster.runtime;
  await using stack = new AsyncDisposableStack();
  const topics = stack.adopt(new LabTopics(cluster), (each) => each.closeWithoutDeleting());
  await checkBrokerCount(topics, settings);
  const topic = await topics.create(settings);
  await topics.writeMarkers(topic, settings, signal);

  const producer = stack.use(connect(cluster, { side: "producer", settings })).producer();
  const consumer = stack.use(connect(cluster, { side: "consumer", settings })).consumer({
    groupId: await topics.createGroup(settings),
    topics: [topic],
    autoOffsetReset: "earliest",
  });

  const sentAtMs: number[] = [];
  const latenciesMs: number[] = [];
  let markerCount = 0;
  const consuming = consume(consumer, { settings, clock }, (records) => {
    for (const { key } of records) {
      if (key === null) markerCount += 1;
      else latenciesMs.push(clock.monotonicMs() - sentAtMs[Number(key.toString())]!);
    }
  });
  const untilConsumed = async (isComplete: () => boolean): Promise<void> => {
    const wait = { clock, signal, limitMs: RECOVERY_LIMIT_MS, everyMs: 100 };
    if ((await Promise.race([waitUntil(isComplete, wait), consuming])) === true) return;
    throw new Error(`the records were not consumed within ${RECOVERY_LIMIT_MS} ms.`);
  };
  await untilConsumed(() => markerCount >= partitionCountOf(settings));

  const payloads = jsonOrders();
  const sends: Promise<unknown>[] = [];
  for (let elapsedMs = 0; elapsedMs < LOAD_MS; elapsedMs += 1) {
    const records = indexes(RECORD_COUNT / LOAD_MS).map(() => {
      const index = sentAtMs.push(clock.monotonicMs()) - 1;
      return { topic, key: String(index), value: payloads[index % payloads.length]! };
    });
    const send = producer.send(records);
    // A failed send is reported after the loop, and must not be an unhandled rejection until then.
    send.catch(() => {});
    sends.push(send);
    await clock.after(1, signal);
  }
  await Promise.all(sends);
  await untilConsumed(() => latenciesMs.length >= RECORD_COUNT);

  return {
    batchesPerSecond: (producer.report(topic)!.batches * 1_000) / LOAD_MS,
    latencyMs: median(latenciesMs),
  };
}
