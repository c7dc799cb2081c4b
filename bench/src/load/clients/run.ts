// Runs one case with one client in its own process, and prints ClientFigures as JSON.
//   node --conditions=@naru/source bench/src/load/clients/run.ts CLIENT CASE BOOTSTRAP TOPIC COUNT
import { memoryOf } from "../../measure/process-usage.ts";
import { percentile } from "../../measure/spread.ts";
import type { ClientFigures, ClientName, MeasuredClient, OnValue } from "./client-load.ts";
import { loadClient } from "./load-client.ts";

const OUTSTANDING_SINGLE = 1_000;
const OUTSTANDING_CALLS = 8;
const RECORDS_PER_CALL = 100;
const KEY_COUNT = 50_000;
const LIVE_PER_SECOND = 200;

const [name = "", kind = "", bootstrap = "", topic = "", countText = ""] = process.argv.slice(2);
const count = Number(countText);
const value = Buffer.alloc(100, "x");
const keys = Array.from({ length: KEY_COUNT }, (_, index) => `k${String(index).padStart(7, "0")}`);

const isProducing = ["single", "hundred", "awaited"].includes(kind);

const open = await loadClient(name as ClientName);
const client = await open(bootstrap, topic);
const figures = await measure(client);
console.log(JSON.stringify(figures));
// Consumers exit without leaving their single-member group, which takes some clients seconds.
if (isProducing) await client.close();
process.exit(0);

async function measure(adapter: MeasuredClient): Promise<ClientFigures> {
  const latencies: number[] = [];
  // Warm up the connections and the JIT compiler before timing starts.
  if (isProducing) await produce(adapter, Math.min(count / 2, 20_000), latencies);
  latencies.length = 0;
  let [cpu, startMs] = [process.cpuUsage(), performance.now()];
  // As in Java's tool, timing starts at the first record, which excludes joining the group.
  const onFirst = (): void => {
    [cpu, startMs] = [process.cpuUsage(), performance.now()];
  };
  if (kind === "live") await measureLatency(adapter, latencies);
  else if (isProducing) await produce(adapter, count, latencies);
  else await adapter.consume(recordCounter(onFirst));
  const seconds = (performance.now() - startMs) / 1_000;
  const { user, system } = process.cpuUsage(cpu);
  return {
    seconds,
    cpuSeconds: (user + system) / 1e6,
    rssMb: memoryOf(process.pid).peakMb,
    ...(latencies.length === 0
      ? {}
      : { p50: percentile(latencies, 0.5), p99: percentile(latencies, 0.99) }),
  };
}

async function produce(
  adapter: MeasuredClient,
  records: number,
  latencies: number[],
): Promise<void> {
  let next = 0;
  const workers = { single: OUTSTANDING_SINGLE, hundred: OUTSTANDING_CALLS, awaited: 1 }[kind] ?? 1;
  const work = async (): Promise<void> => {
    while (next < records) {
      const from = next;
      next += kind === "hundred" ? RECORDS_PER_CALL : 1;
      if (kind === "hundred") {
        const at = from % (KEY_COUNT - RECORDS_PER_CALL);
        await adapter.sendMany(keys.slice(at, at + RECORDS_PER_CALL), value);
      } else if (kind === "awaited") {
        const beganMs = performance.now();
        await adapter.send(keys[from % KEY_COUNT]!, value);
        latencies.push(performance.now() - beganMs);
      } else {
        await adapter.send(keys[from % KEY_COUNT]!, value);
      }
    }
  };
  await Promise.all(Array.from({ length: workers }, work));
}

/** Returns a callback that counts records and accesses each value, as an application would. */
function recordCounter(onFirst: () => void): OnValue {
  let read = 0;
  let bytes = 0;
  return (seen) => {
    if (read === 0) onFirst();
    bytes += seen?.length ?? 0;
    read += 1;
    return read >= count && bytes > 0;
  };
}

/** Measures the latency from `send` to the consumer at a low rate. The first fifth is warm-up. */
async function measureLatency(adapter: MeasuredClient, latencies: number[]): Promise<void> {
  const pidPrefix = `${process.pid} `;
  const progress = { seen: 0 };
  const consuming = adapter.consume((each) => {
    const text = String(each);
    if (!text.startsWith(pidPrefix)) return false;
    progress.seen += 1;
    const sentAtMs = Number(text.slice(pidPrefix.length));
    if (progress.seen > count / 5) latencies.push(performance.now() - sentAtMs);
    return progress.seen === count;
  });
  // Send until the first record arrives, which shows that the consumer has joined its group.
  while (progress.seen === 0) {
    await adapter.send("first", Buffer.from(`${pidPrefix}${performance.now()}`));
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  const timer = setInterval(() => {
    void adapter.send("live", Buffer.from(`${pidPrefix}${performance.now()}`));
  }, 1_000 / LIVE_PER_SECOND);
  await consuming;
  clearInterval(timer);
}
