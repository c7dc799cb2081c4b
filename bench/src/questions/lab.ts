import * as path from "node:path";
import { agentProcesses } from "@naru/lab/node";
import { GB, layeredSettings, SpeedBench, type Agents } from "@naru/lab/tools";
import { nodeRuntime } from "@naru/runtime/node";
import { output } from "../../../conformance/src/runner/processes.ts";
import { apacheKafka, naruInPageCache, present, startAll } from "../brokers/contestants.ts";
import type { MeasuredBroker } from "../brokers/measured-broker.ts";
import type { ClientFigures } from "../load/clients/client-load.ts";
import { compiled } from "../load/compiled.ts";
import { consumerPerfTest } from "../load/consumer-perf-test.ts";
import { producerPerfTest } from "../load/producer-perf-test.ts";
import { withTopic } from "../load/topics.ts";
import { Spreads } from "../measure/spread.ts";
import type { Question } from "../question.ts";

const [topic, partitions] = ["measured", 6];
const [LARGE_COUNT, SMALL_COUNT] = [400_000, 1_500_000];
const TURN_MS = 2_500;
const limits = { limitMs: 180_000 };
const runtime = nodeRuntime();

/** Whether the lab's load and the look-alikes are as fast as the tools that they stand for. */
export const labQuestion: Question = {
  name: "lab",
  about:
    "the lab's load beside Kafka's perf tools and the client's benchmark; Kafka's defaults, 6 partitions",
  async ask(report, { rounds }) {
    // Apache Kafka is needed for its tools only.
    await present(report, [apacheKafka, naruInPageCache]);
    const settings = {
      "group.initial.rebalance.delay.ms": "0",
      "log.segment.delete.delay.ms": "0",
    };
    const { broker } = (await startAll([naruInPageCache], settings))[0]!;
    using agents = agentProcesses(runtime.clock, 1);
    const loads = Object.entries(loadsOn(broker, agents, await compiled("clients")));
    const spreads = new Spreads();
    for (let round = 0; round < rounds; round += 1) {
      await withTopic(broker, { topic, partitions }, async () => {
        for (const [name, run] of loads) spreads.of(name).add(await run());
      });
    }
    report.table([["", "records/s"], ...loads.map(([name]) => [name, String(spreads.of(name))])]);
    await broker.stop();
  },
};

function loadsOn(
  broker: MeasuredBroker,
  agents: Agents,
  clientProgram: string,
): Record<string, () => Promise<number>> {
  const lookAlike = async (name: string, flags: string[], figure: RegExp): Promise<number> => {
    const script = path.join(import.meta.dirname, `../../../bin/kafka-${name}-perf-test.sh`);
    const words = [
      `--bootstrap-server=${broker.bootstrap}`,
      `--topic=${topic}`,
      `--num-records=${LARGE_COUNT}`,
      ...flags,
    ];
    return Number(figure.exec(await output(script, words, limits))?.[1]);
  };
  const labLoad = async (bytes: number): Promise<number> => {
    const cluster = { access: { bootstrapServers: broker.bootstrap }, runtime };
    const { signal } = new AbortController();
    const bench = new SpeedBench({
      cluster,
      agents,
      payloads: [new Uint8Array(bytes)],
      bytesMax: 10 * GB,
      signal,
    });
    const settings = layeredSettings([
      { scope: "topic", key: "partitions", value: partitions },
      { scope: "topic", key: "replication.factor", value: 1 },
    ]);
    return (await bench.intake(settings, TURN_MS)).bytesPerSecond / bytes;
  };
  return {
    "produce 1 KB: Kafka's tool": async () =>
      (
        await producerPerfTest(broker, {
          topic,
          records: LARGE_COUNT,
          recordBytes: 1_024,
          producer: {},
        })
      ).recordsPerSecond,
    "produce 1 KB: the look-alike": () =>
      lookAlike(
        "producer",
        ["--record-size=1024", "--throughput=-1"],
        /([\d.]+) records\/sec.*50th/,
      ),
    "produce 1 KB: the lab's load": () => labLoad(1_024),
    "consume 1 KB: Kafka's tool": () => consumerPerfTest(broker, topic, LARGE_COUNT),
    "consume 1 KB: the look-alike": () => lookAlike("consumer", [], /([\d.]+)\n$/),
    async "produce 108 B, 8 of them a key: the client's benchmark"() {
      const words = [
        clientProgram,
        "naru",
        "hundred",
        broker.bootstrap,
        topic,
        String(SMALL_COUNT),
      ];
      return (
        SMALL_COUNT /
        (JSON.parse(await output(process.execPath, words, limits)) as ClientFigures).seconds
      );
    },
    "produce 108 B: the lab's load": () => labLoad(108),
  };
}
