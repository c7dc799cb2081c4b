import { ToolAdmin, Consumer, type Cluster, type KafkaOptions } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { unknownTopicText } from "../topic/unknown-topic.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { resolveStartOffsets } from "./starting-points.ts";

/** Default maximum number of records per poll, and therefore per write to standard output. */
const BATCH_RECORDS_MAX = 5_000;

type ConsumerSettings = NonNullable<KafkaOptions["consumer"]>;

interface ConsumeContext {
  readonly options: ConsumeOptions;
  /** The consumer settings from the --command-config file. */
  readonly fileSettings: ConsumerSettings | undefined;
  readonly io: Io;
}

/** Creates the consumer that the options describe, or returns an error message. */
export function consumerFor(cluster: Cluster, context: ConsumeContext): Promise<Consumer | string> {
  const { options, fileSettings } = context;
  const settings: ConsumerSettings = {
    ...fileSettings,
    groupId: options.group,
    isolationLevel: options.isolation ?? fileSettings?.isolationLevel ?? "read_uncommitted",
    autoOffsetReset: fileSettings?.autoOffsetReset ?? "latest",
    maxPollRecords: fileSettings?.maxPollRecords ?? BATCH_RECORDS_MAX,
  };
  return options.group === undefined
    ? standaloneConsumer(cluster, settings, context)
    : groupConsumer(cluster, settings, options);
}

/** Creates a consumer with manually assigned partitions, positioned at the requested offsets. */
async function standaloneConsumer(
  cluster: Cluster,
  settings: ConsumerSettings,
  { options, io }: ConsumeContext,
): Promise<Consumer | string> {
  const plan = await resolveStartOffsets(cluster, options, settings.isolationLevel);
  if (typeof plan === "string") return plan;
  for (const note of plan.notes) io.err(note);
  const consumer = new Consumer(cluster, settings);
  await consumer.assign(plan.start);
  for (const position of plan.start) consumer.seek(position);
  return consumer;
}

/** Creates a consumer that joins the group and resumes from its committed offsets. */
async function groupConsumer(
  cluster: Cluster,
  settings: ConsumerSettings,
  { topic, partition, fromBeginning, offset }: ConsumeOptions,
): Promise<Consumer | string> {
  if (partition.length > 0)
    return "--partition cannot be used with --group, because the group assigns partitions.";
  const startPosition = fromBeginning ? "earliest" : offset;
  if (startPosition !== undefined && startPosition !== "earliest" && startPosition !== "latest") {
    return `--offset: found '${startPosition}', expected earliest or latest with --group.`;
  }
  const [view] = await new ToolAdmin(cluster).describeTopics([topic]);
  if (view === undefined || view.error === "UNKNOWN_TOPIC_OR_PARTITION")
    return unknownTopicText(topic);
  const autoOffsetReset = startPosition ?? settings.autoOffsetReset;
  return new Consumer(cluster, { ...settings, autoOffsetReset, topics: [topic] });
}
