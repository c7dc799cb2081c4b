import type { LagFigures } from "../findings.ts";
import type { LagView } from "../lag-view.ts";
import type { Detail } from "../monitor-options.ts";
import {
  eachGroup,
  eachGroupPartition,
  eachGroupTopic,
  eachPartition,
  defineFamilies,
  partitionLabels,
  seconds,
  type Family,
  type GroupPartition,
  type Labels,
  type Source,
} from "./series.ts";

/** Datadog's recommended UDP payload size, which fits in an Ethernet frame. */
const DATAGRAM_BYTES_MAX = 1_432;

function lagFamilies<Item>(
  source: Source<Item>,
  tagsOf: (item: Item) => Labels,
  figuresOf: (item: Item) => LagFigures,
): Family[] {
  return defineFamilies(source, tagsOf, {
    "kafka.consumer_lag": ["Lag in records.", (item) => figuresOf(item).lag],
    "kafka.estimated_consumer_lag": [
      "Age of the oldest unconsumed record, in seconds.",
      (item) => seconds(figuresOf(item).waitingMs),
    ],
  });
}

function partitionTags({ group, found }: GroupPartition): Labels {
  return { topic: found.topic, partition: found.partition, consumer_group: group };
}

/**
 * The metric names and tags of Datadog's `kafka_consumer` check. The check has no sum metrics, so a
 * lower detail level uses the same names with fewer tags.
 */
const byDetail: Readonly<Record<Detail, readonly Family[]>> = {
  partition: [
    ...defineFamilies(eachPartition, partitionLabels, {
      "kafka.broker_offset": ["High watermark.", ({ endOffset }) => endOffset],
    }),
    ...defineFamilies(eachGroupPartition, partitionTags, {
      "kafka.consumer_offset": ["Committed offset.", ({ found }) => found.committedOffset],
    }),
    ...lagFamilies(eachGroupPartition, partitionTags, ({ found }) => found),
  ],
  topic: lagFamilies(
    eachGroupTopic,
    ({ group, found }) => ({ topic: found.topic, consumer_group: group }),
    ({ found }) => found,
  ),
  group: lagFamilies(
    eachGroup,
    ({ groupId }) => ({ consumer_group: groupId }),
    (summary) => summary,
  ),
};

/** Yields the results of the last poll as DogStatsD datagrams. */
export function* dogStatsdDatagrams(view: LagView, detail: Detail): Generator<string> {
  const cluster = view.clusterId === null ? {} : { kafka_cluster_id: view.clusterId };
  let lines: string[] = [];
  let bytes = 0;

  for (const family of byDetail[detail]) {
    for (const [labels, value] of family.samples(view)) {
      // The format cannot escape its separators, and Datadog truncates tags at 200 characters.
      const tags = Object.entries({ ...labels, ...cluster }).map(([key, tag]) =>
        `${key}:${tag}`.replace(/[|,#\s\p{Cc}]/gu, "_").slice(0, 200),
      );
      const line = `${family.name}:${value}|g|#${tags.join(",")}`;
      const lineBytes = Buffer.byteLength(line) + 1;
      if (bytes + lineBytes > DATAGRAM_BYTES_MAX) {
        yield lines.join("\n");
        [lines, bytes] = [[], 0];
      }

      lines.push(line);
      bytes += lineBytes;
    }
  }

  if (lines.length > 0) yield lines.join("\n");
}
