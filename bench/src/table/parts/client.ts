import { output } from "@naru/harness/processes";
import type { MeasuredBroker } from "../../brokers/measured-broker.ts";
import { type ClientFigures, clientNames } from "../../load/clients/client-load.ts";
import { bundleProgram } from "../../load/bundle-program.ts";
import { consumerPerfTest } from "../../load/consumer-perf-test.ts";
import { producerPerfTest } from "../../load/producer-perf-test.ts";
import { rawLoad } from "../../load/raw/raw-load.ts";
import { produceRequests } from "../../load/raw/raw-requests.ts";
import { withTopic } from "../../load/topics.ts";
import type { Testbed } from "../testbed.ts";
import { BASELINE, Figure, KAFKA, NARU, NARU_CONTROL } from "../figure.ts";
import { SMALL_RECORDS } from "../loads.ts";
import type { Row } from "../row.ts";
import { interleave, type TableConfig } from "../table-config.ts";

const PARTITIONS = 6;
const JAVA = "Java";
/** The perf tool's time includes connecting, so it needs a longer run than the other producers. */
const JAVA_RECORDS = 1_500_000;
const LIMIT_MS = 120_000;
const peers = clientNames.filter((name) => name !== "naru");

interface Case {
  /** The CASE argument of `load/clients/run.ts`. */
  readonly kind: string;
  readonly records: number;
  /** Lower record counts for slow clients, which would otherwise take minutes. */
  readonly recordsByClient?: Readonly<Record<string, number>>;
  /** Whether one of Kafka's perf tools does comparable work. */
  readonly hasJava?: boolean;
}

// Clients get the same number of records, because a shorter run spends more of its time warming up.
const single: Case = {
  kind: "single",
  records: 400_000,
  recordsByClient: { kafkajs: 30_000, platformatic: 30_000 },
  hasJava: true,
};
const hundred: Case = { kind: "hundred", records: 600_000 };
const consume: Case = { kind: "consume", records: 2_000_000, hasJava: true };

/**
 * Compares Naru's client with the others, each in its own process, with acks=all and 100 B values.
 * The broker is Apache Kafka if it is available.
 */
export async function* clientRows(testbed: Testbed, setting: TableConfig): AsyncGenerator<Row> {
  const program = await bundleProgram("clients");
  const programs = new Map([NARU, NARU_CONTROL, ...peers].map((name) => [name, program]));
  if (setting.baselineCheckout !== undefined)
    programs.set(BASELINE, await bundleProgram("clients", [], setting.baselineCheckout));
  const measure = (each: Case) => measureClients(each, { testbed, setting, programs });
  for (const [name, each] of [
    ["produce, 1 record per send", single],
    ["produce, 100 records per send", hundred],
    ["consume", consume],
  ] as const) {
    const { perSecond: figure, memoryMb } = await measure(each);
    const peer = bestPeer(figure, (rate) => rate);
    yield { label: `client, ${name}: records/s`, figure, peer, goal: { atLeast: 1.5 } };
    if (each.hasJava) yield { label: "  the same", figure, peer: JAVA, goal: { atLeast: 1 } };
    const memory = { label: `client, ${name}: peak MB`, figure: memoryMb, peer };
    yield each === consume ? { ...memory, goal: { atMost: 150, isAbsolute: true } } : memory;
  }
  for (const [name, each] of [
    ["each send awaited", { kind: "awaited", records: 1_000 }],
    ["end to end at 200 records/s", { kind: "live", records: 300 }],
  ] as const) {
    const { p50: figure } = await measure(each);
    const peer = bestPeer(figure, (ms) => -ms);
    yield { label: `client, ${name}: p50 ms`, figure, peer, goal: { atMost: 1 } };
  }
}

function bestPeer(figure: Figure, score: (median: number) => number): string {
  return peers.reduce((a, b) => (score(figure.of(a).median) > score(figure.of(b).median) ? a : b));
}

async function measureClients(
  each: Case,
  context: { testbed: Testbed; setting: TableConfig; programs: ReadonlyMap<string, string> },
): Promise<Record<"perSecond" | "memoryMb" | "p50", Figure>> {
  const { testbed, setting, programs } = context;
  setting.progress(`clients, ${each.kind}`);
  const results = { perSecond: new Figure(), memoryMb: new Figure(), p50: new Figure() };
  const broker = testbed.brokers.get(KAFKA) ?? testbed.brokers.get(NARU)!;
  const topic = testbed.newTopic();
  await withTopic(broker, { topic, partitions: PARTITIONS }, async () => {
    if (each === consume) await fill(broker, topic);
    const hasJava = testbed.tools !== undefined && each.hasJava === true;
    const java = (): Promise<number> => javaRate(each, { testbed, broker, topic });
    if (hasJava) await java();
    for (const name of interleave(
      [...programs.keys(), ...(hasJava ? [JAVA] : [])],
      setting.longRounds,
    )) {
      await testbed.untilIdle();
      if (name === JAVA) {
        results.perSecond.add(name, await java());
        continue;
      }
      const records = each.recordsByClient?.[name] ?? each.records;
      const client = peers.find((peer) => peer === name) ?? "naru";
      const args = [programs.get(name)!, client, each.kind, broker.bootstrap, topic, `${records}`];
      const text = await output(process.execPath, args, { limitMs: LIMIT_MS });
      const figures = JSON.parse(text.trimEnd().split("\n").at(-1)!) as ClientFigures;
      results.perSecond.add(name, records / figures.seconds);
      results.memoryMb.add(name, figures.rssMb);
      if (figures.p50 !== undefined) results.p50.add(name, figures.p50);
    }
  });
  return results;
}

function fill(broker: MeasuredBroker, topic: string): Promise<unknown> {
  const requests = produceRequests(topic, { ...SMALL_RECORDS, partitions: PARTITIONS });
  const count = Math.ceil(consume.records / SMALL_RECORDS.recordCount);
  return rawLoad(broker, requests, { connections: 1, depth: 5, count });
}

/** Returns the rate of Kafka's perf tool. The Java producer calls `send` per record, unawaited. */
async function javaRate(
  each: Case,
  { testbed, broker, topic }: { testbed: Testbed; broker: MeasuredBroker; topic: string },
): Promise<number> {
  const { run } = testbed.tools!;
  if (each === consume) return consumerPerfTest(broker, { topic, records: each.records }, run);
  const load = { topic, records: JAVA_RECORDS, recordBytes: 100, producer: { acks: "all" } };
  return (await producerPerfTest(broker, load, run)).recordsPerSecond;
}
