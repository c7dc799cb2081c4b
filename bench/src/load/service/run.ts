// Runs one Trial, which is passed as JSON, and prints ServiceFigures as JSON.
import { monitorEventLoopDelay } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { memoryOf } from "../../measure/process-usage.ts";
import { clients } from "./clients.ts";
import { createEvents, handleEvent } from "./events.ts";
import { CALLER_COUNT, type ServiceFigures, type Trial } from "./service-load.ts";

const TICK_MS = 5;

const trial = JSON.parse(process.argv[2]!) as Trial;
const { recordCount } = trial;
const client = clients[trial.client](trial);
const figures = await (trial.task === "send" ? measureSends() : measure(consume));
// The native threads of Confluent's client can block `process.exit`.
process.stdout.write(`${JSON.stringify(figures)}\n`, () => {
  if (trial.client.startsWith("confluent")) process.kill(process.pid, "SIGKILL");
  else process.exit(0);
});

async function measureSends(): Promise<ServiceFigures> {
  const events = createEvents();
  const send = await client.connectProducer!();
  // The first send waits for metadata and a producer ID.
  await send(events[0]!);

  let startedCount = 0;
  const caller = async (): Promise<void> => {
    while (startedCount < recordCount) {
      startedCount += 1;
      await send(events[startedCount % events.length]!);
    }
  };
  return measure(() => Promise.all(Array.from({ length: CALLER_COUNT }, caller)));
}

/** Includes joining the group. Timing from the first record would omit any prefetching. */
function consume(): Promise<void> {
  return new Promise((resolve, reject) => {
    let handledCount = 0;
    const handler: typeof handleEvent = (value, eventType) => {
      handleEvent(value, eventType);
      handledCount += 1;
      if (handledCount === recordCount) resolve();
    };
    client.consume(handler).catch(reject);
  });
}

async function measure(work: () => Promise<unknown>): Promise<ServiceFigures> {
  // The monitor records the time between two ticks, so it needs a tick before and after the work.
  const delays = monitorEventLoopDelay({ resolution: TICK_MS });
  delays.enable();
  await sleep(2 * TICK_MS);

  const [cpu, startMs] = [process.cpuUsage(), performance.now()];
  await work();
  const [{ user, system }, elapsedMs] = [process.cpuUsage(cpu), performance.now() - startMs];
  await sleep(2 * TICK_MS);

  return {
    "CPU µs per record": (user + system) / recordCount,
    "longest stall in ms": delays.max / 1e6,
    "peak MB": memoryOf(process.pid).peakMb,
    "records/s": (recordCount / elapsedMs) * 1_000,
  };
}
