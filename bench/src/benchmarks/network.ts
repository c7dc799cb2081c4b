import { freePort } from "@naru/harness/ports";
import { output } from "@naru/harness/processes";
import { apacheKafka, naruInPageCache, availableBrokers } from "../brokers/available-brokers.ts";
import { clientNames } from "../load/clients/client-load.ts";
import { bundleProgram } from "../load/bundle-program.ts";
import { JavaClient } from "../load/java-client.ts";
import { startLatencyProxy } from "../load/network/latency-proxy.ts";
import type { NetworkFigures } from "../load/network/network-figures.ts";
import { untilServing } from "../load/serving.ts";
import { temporaryTopic } from "../load/topics.ts";
import { CONTROL } from "../measure/report.ts";
import { Spreads } from "../measure/spread.ts";
import type { Benchmark } from "../benchmark.ts";
import { removeBroker } from "../table/testbed.ts";
import { interleave } from "../table/table-config.ts";

const ROUND_TRIPS_MS = [2, 20];
const SEND_COUNT = 20;
const RECORDS_PER_SEND = 500;
const JAVA_WARM_UP_COUNT = 5;
const LIMIT_MS = 120_000;
const COLUMNS = [
  "first send, ms",
  "produce, records/s",
  "first record, ms",
  "all 10,000 records, ms",
] as const;

type RunClient = (bootstrap: string, topic: string) => Promise<NetworkFigures>;

export const networkBenchmark: Benchmark = {
  name: "network",
  about: `Clients with their defaults at 2 and 20 ms round-trip time: ${RECORDS_PER_SEND} records of 1 KB per awaited send, one partition`,
  rounds: 5,
  async run(report, { rounds }) {
    await availableBrokers(report, [naruInPageCache]);
    const clients = await javaScriptClients();
    await using stack = new AsyncDisposableStack();
    const javaMissing = await apacheKafka.unavailableReason();
    if (javaMissing === undefined) clients.set("java", javaClient(stack.use(new JavaClient())));
    else report.line(`java SKIPPED: ${javaMissing}`);
    const rows = [["round trip", "", ...COLUMNS]];
    for (const roundTripMs of ROUND_TRIPS_MS) {
      const spreads = await measure(clients, { roundTripMs, rounds });
      for (const name of clients.keys()) {
        const cells = COLUMNS.map((column) => spreads.of(name, column).toString());
        rows.push([`${roundTripMs} ms`, name, ...cells]);
        for (const column of COLUMNS)
          report.record(`${roundTripMs} ms: ${column}`, name, spreads.of(name, column));
      }
    }
    report.table(rows);
  },
};

async function javaScriptClients(): Promise<Map<string, RunClient>> {
  const program = await bundleProgram("network");
  const run = async (name: string, ...programArgs: string[]): Promise<NetworkFigures> => {
    const args = [program, name, ...programArgs, String(SEND_COUNT), String(RECORDS_PER_SEND)];
    const text = await output(process.execPath, args, { limitMs: LIMIT_MS });
    return JSON.parse(text.trimEnd().split("\n").at(-1)!) as NetworkFigures;
  };

  const clients = new Map<string, RunClient>();
  for (const name of [CONTROL, ...clientNames])
    clients.set(name, (...args) => run(name === CONTROL ? "naru" : name, ...args));
  return clients;
}

function javaClient(java: JavaClient): RunClient {
  return (bootstrap, topic) =>
    java.run("network", { bootstrap, topic }, SEND_COUNT, RECORDS_PER_SEND);
}

async function measure(
  clients: ReadonlyMap<string, RunClient>,
  { roundTripMs, rounds }: { readonly roundTripMs: number; readonly rounds: number },
): Promise<Spreads> {
  await using stack = new AsyncDisposableStack();
  const [port, targetPort] = [await freePort(), await freePort()];
  const bootstrap = `127.0.0.1:${port}`;
  stack.use(await startLatencyProxy({ port, targetPort }, roundTripMs));
  const settings = {
    "advertised.listeners": `PLAINTEXT://${bootstrap}`,
    "group.initial.rebalance.delay.ms": "0",
  };
  const broker = stack.adopt(
    await naruInPageCache.spawn({ port: targetPort, settings }),
    removeBroker,
  );
  await untilServing(broker);

  let topicCount = 0;
  const runOnNewTopic = async (run: RunClient): Promise<NetworkFigures> => {
    const topic = `network-${(topicCount += 1)}`;
    await using _warmUp = await temporaryTopic(broker, {
      topic: `${topic}-warm-up`,
      partitions: 1,
    });
    await using _measured = await temporaryTopic(broker, { topic, partitions: 1 });
    return await run(bootstrap, topic);
  };
  const java = clients.get("java");
  if (java !== undefined) {
    for (let count = 0; count < JAVA_WARM_UP_COUNT; count += 1) await runOnNewTopic(java);
  }
  const spreads = new Spreads();
  for (const [name, run] of interleave([...clients], rounds)) {
    const { firstSendMs, sendMs, firstRecordMs, consumeMs } = await runOnNewTopic(run);
    const rate = (SEND_COUNT * RECORDS_PER_SEND * 1_000) / sendMs;
    const figures = [firstSendMs, rate, firstRecordMs, consumeMs];
    COLUMNS.forEach((column, index) => spreads.of(name, column).add(figures[index]!));
  }
  return spreads;
}
