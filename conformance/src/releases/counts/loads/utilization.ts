import type { Load, TopicLoad } from "./load.ts";

const MAX_POLL_RECORDS = 500;

/**
 * Returns the fraction of the listener's capacity that the live input needs, if batches are as
 * large as the options allow. Order can limit a topic to fewer slots than the listener has.
 */
export function utilizationOf(load: Load): number {
  const slots = load.topics.map((topic) => slotsNeeded(topic, load));
  const totalSlots = slots.reduce((sum, each) => sum + each, 0);

  return Math.max(
    totalSlots / load.options.concurrency,
    ...load.topics.map((topic, index) => slots[index]! / parallelismOf(topic, load)),
  );
}

function slotsNeeded({ recordsPerSecond }: TopicLoad, { handler, options }: Load): number {
  const { batch, consumer } = options;
  const batchSize =
    typeof batch === "object" ? batch.maxRecords : (consumer?.maxPollRecords ?? MAX_POLL_RECORDS);
  const recordMs = handler.callMs / (batch ? batchSize : 1) + handler.recordMs;

  return (recordsPerSecond * recordMs) / 1_000;
}

/** Returns the number of records in the topic for each record of its busiest key or partition. */
function parallelismOf(topic: TopicLoad, { options }: Load): number {
  const { partitionCount, keyCount, isSkewed } = topic;
  if (options.ordering === "none") return Infinity;

  const keyFraction = isSkewed ? 1 / Math.log2(keyCount + 1) : 1 / keyCount;
  if (options.ordering === "key") return 1 / keyFraction;
  return 1 / (keyFraction + (1 - keyFraction) / partitionCount);
}
