import { ToolAdmin, type Cluster, type TopicPartition, type TopicView } from "@naru/client/tools";
import { parseTimeMs } from "../group/times.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { tailOffset } from "./tail-offset.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";

interface StartingPoint extends TopicPartition {
  readonly offset: number;
}

/** The start offset of each partition. */
export interface StartPlan {
  readonly start: readonly StartingPoint[];
  /** Warnings about start offsets that were adjusted. */
  readonly notes: readonly string[];
}

/** Returns the partitions to consume, or an error message. */
export async function selectedPartitions(
  cluster: Cluster,
  { topic, partition, group }: ConsumeOptions,
): Promise<number[] | string> {
  if (group !== undefined && partition.length > 0)
    return "--partition cannot be used with --group, because the group assigns partitions.";

  const [view] = await new ToolAdmin(cluster).describeTopics([topic]);
  if (view === undefined || view.error === "UNKNOWN_TOPIC_OR_PARTITION")
    return unknownTopicText(topic);
  return partitionsOf(partition, view);
}

/** Resolves the options to start offsets, or returns an error message. */
export async function resolveStartOffsets(
  cluster: Cluster,
  options: ConsumeOptions,
  {
    partitions,
    isCommitted,
  }: { readonly partitions: readonly number[]; readonly isCommitted: boolean },
): Promise<StartPlan | string> {
  const admin = new ToolAdmin(cluster);
  const offsetOf = await parseOffsetOption(cluster, options, { isCommitted });
  if (typeof offsetOf === "string") return offsetOf;

  const isolationLevel = isCommitted ? "read_committed" : "read_uncommitted";
  const [earliest, latest] = await Promise.all([
    admin.listOffsets(options.topic, "earliest"),
    // With read_committed, the end is the last stable offset, since later records are not readable.
    admin.listOffsets(options.topic, "latest", { isolationLevel }),
  ]);
  const plan = { start: [] as StartingPoint[], notes: [] as string[] };
  const resolving = partitions.map(async (partition) => {
    const bounds = { start: earliest.get(partition) ?? 0, end: latest.get(partition) ?? 0 };
    return { partition, bounds, offset: await offsetOf(partition, bounds) };
  });

  for (const { partition, bounds, offset } of await Promise.all(resolving)) {
    const name = `${options.topic}-${partition}`;
    if (offset > bounds.end) {
      // An offset after an open transaction is valid.
      const end = (await admin.listOffsets(options.topic, "latest")).get(partition) ?? 0;
      if (offset > end) {
        return (
          `--offset: found ${offset}, expected at most ${end}, the end offset of ` +
          `${name}. Use --partition to select other partitions.`
        );
      }
    }

    if (offset < bounds.start) {
      plan.notes.push(
        `${name}: offset ${offset} has been deleted. The log start offset is ${bounds.start}.`,
      );
    }
    plan.start.push({ topic: options.topic, partition, offset: Math.max(offset, bounds.start) });
  }

  return plan;
}

function partitionsOf(args: readonly string[], view: TopicView): number[] | string {
  if (args.length === 0) return view.partitions.map(({ index }) => index);
  const partitions = args.flatMap((arg) => arg.split(",").map((each) => each.trim()));
  const last = view.partitions.length - 1;
  const invalid = partitions.find((id) => !/^\d+$/.test(id) || Number(id) > last);
  if (invalid !== undefined) {
    return `--partition: found '${invalid}', expected 0 to ${last}, the partitions of topic ${view.name}.`;
  }
  return [...new Set(partitions.map(Number))];
}

interface Bounds {
  readonly start: number;
  readonly end: number;
}

type OffsetOf = (partition: number, bounds: Bounds) => number | Promise<number>;

/** Parses --offset into a function that returns a partition's start offset, or an error message. */
async function parseOffsetOption(
  cluster: Cluster,
  { offset = "latest", fromBeginning, topic }: ConsumeOptions,
  { isCommitted }: { readonly isCommitted: boolean },
): Promise<OffsetOf | string> {
  if (fromBeginning || offset === "earliest") return (_, { start }) => start;
  if (offset === "latest") return (_, { end }) => end;
  if (/^\d+$/.test(offset)) return () => Number(offset);
  if (/^-\d+$/.test(offset)) {
    return (partition, bounds) =>
      tailOffset(cluster, { topic, partition, ...bounds, isCommitted }, -Number(offset));
  }

  const timestampMs = parseTimeMs(offset);
  if (timestampMs === undefined) {
    return (
      `--offset: found '${offset}', expected earliest, latest, an offset such as 42, -10 for the last ten, ` +
      `or a time with the year first, such as 2026-01-31T12:00:00Z.`
    );
  }

  const offsetsAtTime = await new ToolAdmin(cluster).listOffsets(topic, { timestampMs });
  return (partition, { end }) => {
    const at = offsetsAtTime.get(partition) ?? -1;
    // No record has a timestamp that late, so start at the end offset.
    return at < 0 ? end : at;
  };
}
