import { batchesIn } from "@naru/protocol";
import { calls } from "@naru/harness/wire/calls";
import { type Address, WireConnection } from "@naru/harness/wire/connection";
import { errorName, offsetAt } from "@naru/harness/wire/topic";
import { percentile } from "../../measure/spread.ts";
import type { LoadResult } from "../load-result.ts";
import { FETCH_VERSION, fetchFrom, produceRequests } from "./raw-requests.ts";

const RECORD_BYTES = 100;
const REQUESTS_PER_SECOND_MAX = 1_000;
const LATEST = -1;

/**
 * Measures end-to-end latency. Produces at a fixed rate, without waiting for responses, while a
 * consumer long-polls. Each latency runs from writing a Produce request to receiving the Fetch
 * response that contains its records.
 */
export async function endToEnd(
  address: Address,
  options: { topic: string; perSecond: number; acks: number; ms: number },
): Promise<LoadResult> {
  const { topic, perSecond, acks, ms } = options;
  const recordCount = Math.ceil(perSecond / REQUESTS_PER_SECOND_MAX);
  const intervalMs = (1_000 * recordCount) / perSecond;
  const count = Math.ceil(ms / intervalMs);
  const { frames } = produceRequests(topic, { recordCount, recordBytes: RECORD_BYTES, acks });
  using consumer = await WireConnection.open(address);
  using producer = await WireConnection.open(address);
  producer.socket.removeAllListeners("data").resume();
  let offset = await offsetAt(consumer, { topic, partition: 0 }, LATEST);
  const [sentMs, latencies]: [number[], number[]] = [[], []];
  const [cpu, startMs] = [process.cpuUsage(), performance.now()];
  const timer = setInterval(() => {
    while (sentMs.length < Math.min(count, (performance.now() - startMs) / intervalMs)) {
      sentMs.push(performance.now());
      producer.send(frames[0]!);
    }
  }, intervalMs);
  try {
    while (latencies.length < count) {
      const response = await consumer.response(
        calls.fetch,
        FETCH_VERSION,
        fetchFrom(topic, offset),
      );
      const nowMs = performance.now();
      const { errorCode, records } = response.responses[0]!.partitions[0]!;
      if (errorCode !== 0 || nowMs > startMs + ms + 30_000)
        throw new Error(`${latencies.length} of ${count} batches came: ${errorName(errorCode)}.`);
      for (const batch of batchesIn(records ?? new Uint8Array(0))) {
        latencies.push(nowMs - sentMs[latencies.length]!);
        offset = batch.lastOffset + 1;
      }
    }
  } finally {
    clearInterval(timer);
  }
  const { user, system } = process.cpuUsage(cpu);
  const average = latencies.reduce((sum, each) => sum + each) / count;
  return {
    count,
    bytes: count * recordCount * RECORD_BYTES,
    seconds: (performance.now() - startMs) / 1_000,
    cpuSeconds: (user + system) / 1e6,
    latencyMs: { average, p99: percentile(latencies, 0.99) },
  };
}
