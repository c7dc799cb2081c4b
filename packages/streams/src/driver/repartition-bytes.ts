import { withOfflineContext } from "../bytes/offline-serde.ts";
import { streamsSettings } from "../options/streams-options.ts";
import type { InputRecord } from "../stream-record.ts";
import { SourceReader } from "../task/source-reader.ts";
import { topicsOf, type SourceNode } from "../topology/plan.ts";
import type { Topology } from "../topology/topology.ts";
import { Loopback } from "./loopback.ts";

/** Returns the names of the source topics and repartition topics that a topology reads. */
export function topicsRead({ plan }: Topology): { sources: string[]; repartitions: string[] } {
  const all = [...plan.nodes.values()].filter((node) => node.kind === "source");
  const names = (sources: SourceNode[]): string[] =>
    sources.flatMap(({ topics }) => topics.map(({ name }) => name));
  return {
    sources: names(all.filter(({ isInternal }) => !isInternal)),
    repartitions: names(all.filter(({ isInternal }) => isInternal)),
  };
}

/**
 * Returns the key and value bytes that these records write to repartition topics. `foreach`,
 * `peek`, `print`, `mapValuesAsync` and processors are not called, and failing records are dropped.
 * Modifies the topology, which cannot be used afterwards.
 */
export async function repartitionBytes(
  { plan }: Topology,
  records: readonly InputRecord[],
): Promise<number> {
  const sources = [...plan.nodes.values()].filter((node) => node.kind === "source");
  for (const node of plan.nodes.values()) {
    if (node.kind === "processor")
      plan.nodes.set(node.name, {
        ...node,
        mapping: undefined,
        create: node.withoutEffects ?? node.create,
      });
    // Remove sinks: their serdes may register schemas, and a topic that is also read has its own
    // sample.
    if (node.kind === "sink" && !node.isInternal) plan.nodes.delete(node.name);
  }

  const settings = streamsSettings({
    applicationId: "sample",
    processingGuarantee: "at_least_once",
    deserializationExceptionHandler: "continue",
    processingExceptionHandler: "continue",
    productionExceptionHandler: "continue",
  });
  const loopback = new Loopback({
    plan,
    settings,
    nowMs: () => 0,
    wrapSerde: (serde) => withOfflineContext(serde),
  });
  const readers = new Map(
    sources.flatMap((source) =>
      source.topics.map((topic) => [topic.name, new SourceReader({ source, topic })]),
    ),
  );

  // Global tables are loaded first, as in a real instance.
  const timeOf = ({ topic, timestamp }: InputRecord): number =>
    loopback.task.queues.has(topic) ? timestamp : -1;
  for (const record of records.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    const { key, value, timestamp, headers, decoded } = (
      await readers.get(record.topic)!.prepare([record])
    )[0]!;
    loopback.pipe(record.topic, { key, value, timestamp, headers, decoded });
  }

  return topicsOf(
    settings.applicationId,
    sources.filter(({ isInternal }) => isInternal),
  )
    .flatMap((topic) => loopback.recordsOf(topic))
    .reduce((sum, { key, value }) => sum + (key?.length ?? 0) + (value?.length ?? 0), 0);
}
