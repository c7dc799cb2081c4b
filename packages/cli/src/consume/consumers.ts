import { Consumer, type Cluster, type KafkaOptions } from "@naru/client/tools";
import type { Io } from "../io.ts";
import type { ConsumeOptions } from "./consume-options.ts";
import { resolveStartOffsets } from "./starting-points.ts";

/** Default maximum number of records per poll, and therefore per write to standard output. */
const BATCH_RECORDS_MAX = 5_000;

type ConsumerSettings = NonNullable<KafkaOptions["consumer"]>;

interface ConsumeContext {
  readonly options: ConsumeOptions;
  readonly partitions: readonly number[];
  /** The isolation level, and the consumer settings from the --command-config file. */
  readonly settings: ConsumerSettings;
  readonly io: Io;
}

/** Creates the consumer that the options describe, or returns an error message. */
export async function consumerFor(
  cluster: Cluster,
  context: ConsumeContext,
): Promise<Consumer | string> {
  const { options, settings: given } = context;
  const settings: ConsumerSettings = {
    ...given,
    groupId: options.group,
    autoOffsetReset: given.autoOffsetReset ?? "latest",
    maxPollRecords: given.maxPollRecords ?? BATCH_RECORDS_MAX,
  };
  return options.group === undefined
    ? standaloneConsumer(cluster, settings, context)
    : groupConsumer(cluster, settings, options);
}

/** Creates a consumer with manually assigned partitions, positioned at the requested offsets. */
async function standaloneConsumer(
  cluster: Cluster,
  settings: ConsumerSettings,
  { options, partitions, io }: ConsumeContext,
): Promise<Consumer | string> {
  const plan = await resolveStartOffsets(cluster, options, {
    partitions,
    isCommitted: settings.isolationLevel === "read_committed",
  });
  if (typeof plan === "string") return plan;
  for (const note of plan.notes) io.err(note);
  const consumer = new Consumer(cluster, settings);
  await consumer.assign(plan.start);
  for (const position of plan.start) consumer.seek(position);
  return consumer;
}

/** Creates a consumer that joins the group and resumes from its committed offsets. */
function groupConsumer(
  cluster: Cluster,
  settings: ConsumerSettings,
  { topic, fromBeginning, offset }: ConsumeOptions,
): Consumer | string {
  const startPosition = fromBeginning ? "earliest" : offset;
  if (startPosition !== undefined && startPosition !== "earliest" && startPosition !== "latest") {
    return `--offset: found '${startPosition}', expected earliest or latest with --group.`;
  }
  const autoOffsetReset = startPosition ?? settings.autoOffsetReset;
  return new Consumer(cluster, { ...settings, autoOffsetReset, topics: [topic] });
}
