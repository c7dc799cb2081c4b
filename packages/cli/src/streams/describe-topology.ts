import type { ConsumerRecord, Kafka } from "@naru/client";
import { messageOf } from "@naru/runtime";
import { repartitionBytes, topicsRead } from "@naru/streams/tools";
import { printText, type Io } from "../io.ts";
import { withKafka, type Services } from "../services.ts";
import { importBuilder } from "./import-builder.ts";
import type { DescribeOptions } from "./streams-options.ts";

const SAMPLE_COUNT = 1_000;

interface Cost {
  readonly optimization: string;
  readonly topics: number;
  readonly bytes: number;
}

/** Runs `streams describe`. */
export async function describeTopology(
  options: DescribeOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const builder = await importBuilder(options);
  const topology = builder.build(options);
  if (!options.optimize) {
    const text = options.mermaid ? topology.toMermaid() : topology.describe();
    printText(io, options.json ? JSON.stringify({ description: text }) : text.trimEnd());
    return 0;
  }

  const sample = await withKafka(services, options, async (kafka) => {
    return (
      await Promise.all(topicsRead(topology).sources.map((topic) => newestRecords(kafka, topic)))
    ).flat();
  }).catch((error: unknown) => {
    io.err(
      `Bytes are not counted, because the source topics could not be read. ${messageOf(error)}`,
    );
    return [];
  });

  const costs: Cost[] = [];
  for (const optimization of ["none", "all", "naru"]) {
    const candidate = builder.build({ topologyOptimization: optimization });
    costs.push({
      optimization,
      topics: topicsRead(candidate).repartitions.length,
      bytes: await repartitionBytes(candidate, sample),
    });
  }
  const isCurrent = (cost: Cost): number => Number(cost.optimization === topology.optimization);
  const advice = costs.toSorted(
    (a, b) => a.bytes - b.bytes || a.topics - b.topics || isCurrent(b) - isCurrent(a),
  )[0]!.optimization;
  const repartitions = topology.explain();

  const lines = [
    ...costLines(costs, sample.length),
    ...repartitions.flatMap(({ topic, reason, all, naru }) => [
      `${topic}: ${reason}`,
      `  all:  ${all.text}`,
      `  naru: ${naru.text}`,
    ]),
    advice === topology.optimization
      ? `Keep topologyOptimization at "${advice}". No other mode is cheaper.`
      : `Set topologyOptimization to "${advice}". This changes the internal topics, so stop ` +
        "the application and run 'naru streams reset' first. The application then " +
        "reprocesses its input from the beginning.",
  ];
  printText(
    io,
    options.json
      ? JSON.stringify({ records: sample.length, costs, repartitions, advice })
      : lines.join("\n"),
  );
  return 0;
}

async function newestRecords(kafka: Kafka, topic: string): Promise<ConsumerRecord[]> {
  const partitions = (
    await kafka.admin().describeTopic(topic, { timeoutMs: 10_000 })
  ).partitions.map(({ partition }) => ({ topic, partition }));
  await using consumer = kafka.consumer({
    groupId: null,
    isolationLevel: "read_committed",
    autoOffsetReset: "earliest",
  });

  await consumer.assign(partitions);
  const starts = await consumer.beginningOffsets(partitions);
  for (const end of await consumer.endOffsets(partitions)) {
    const start = starts.find(({ partition }) => partition === end.partition)!.offset;
    // Seek back twice the sample size, because transaction markers also use offsets.
    consumer.seek({ ...end, offset: Math.max(start, end.offset - 2 * SAMPLE_COUNT) });
  }

  let newest: ConsumerRecord[] = [];
  for await (const { records } of consumer.batches({ until: "stable" })) {
    newest = [...newest, ...records].sort((a, b) => a.timestamp - b.timestamp).slice(-SAMPLE_COUNT);
  }
  return newest;
}

function costLines(costs: readonly Cost[], recordCount: number): string[] {
  const line = (title: string, cell: (cost: Cost) => string | number): string =>
    title.padEnd(24) +
    costs.map((cost) => ` ${cell(cost).toLocaleString("en").padStart(9)}`).join("");
  const lines = [
    line("repartition topics", (cost) => cost.optimization),
    line("number", (cost) => cost.topics),
  ];
  return recordCount === 0
    ? lines
    : [
        ...lines,
        line(`bytes for ${recordCount.toLocaleString("en")} records`, (cost) => cost.bytes),
      ];
}
