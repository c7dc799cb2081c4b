import type { LagView } from "../lag-view.ts";
import type { MonitorSettings } from "../monitor-options.ts";
import {
  eachGroup,
  eachGroupPartition,
  eachGroupTopic,
  eachPartition,
  eachTopic,
  defineFamilies,
  partitionLabels,
  offsetSumOf,
  startOffsetOf,
  familiesUpTo,
  wholeCluster,
  type Labels,
} from "./series.ts";

/** Limits a request to about 500 KB. */
const POINTS_PER_REQUEST = 2_000;

/** The metric names and attributes of the OpenTelemetry Collector's `kafkametrics` receiver. */
const otlpFamilies = [
  ...defineFamilies(wholeCluster, () => ({}), {
    "kafka.brokers": ["Brokers in the cluster.", (view) => view.brokers.size],
  }),
  ...defineFamilies(eachTopic, ({ name }) => ({ topic: name }), {
    "kafka.topic.partitions": ["Partitions of a topic.", ({ logs }) => logs.length],
  }),
  ...defineFamilies(eachPartition, partitionLabels, {
    "kafka.partition.current_offset": ["High watermark.", ({ endOffset }) => endOffset],
    "kafka.partition.oldest_offset": ["Log start offset.", startOffsetOf],
    "kafka.partition.replicas": ["Replicas.", ({ view }) => view.replicas.length],
    "kafka.partition.replicas_in_sync": [
      "Number of in-sync replicas.",
      ({ view }) => view.isr.length,
    ],
  }),
  ...defineFamilies(eachGroup, ({ groupId }) => ({ group: groupId }), {
    "kafka.consumer_group.members": ["Members of a group.", ({ memberCount }) => memberCount],
  }),
  ...defineFamilies(eachGroupTopic, ({ group, found }) => ({ group, topic: found.topic }), {
    "kafka.consumer_group.lag_sum": ["Lag in a topic.", ({ found }) => found.lag],
    "kafka.consumer_group.offset_sum": ["Sum of the committed offsets in a topic.", offsetSumOf],
  }),
  ...defineFamilies(
    eachGroupPartition,
    ({ group, found }) => ({ group, topic: found.topic, partition: found.partition }),
    {
      "kafka.consumer_group.lag": ["Lag in records.", ({ found }) => found.lag],
      "kafka.consumer_group.offset": ["Committed offset.", ({ found }) => found.committedOffset],
    },
  ),
];

/**
 * `kafkametrics` has no per-group lag. Without this, the `group` detail level would have no lag.
 */
const groupLag = defineFamilies(eachGroup, ({ groupId }) => ({ group: groupId }), {
  "kafka.consumer_group.lag_sum": ["Lag of a group.", ({ lag }) => lag],
});

/** Yields the results of the last poll as `ExportMetricsServiceRequest` bodies in OTLP JSON. */
export function* otlpRequests(
  view: LagView,
  nowMs: number,
  { clusterName, detail }: Pick<MonitorSettings, "clusterName" | "detail">,
): Generator<object> {
  const resource = {
    attributes: attributesOf({
      "service.name": "naru-monitor",
      "kafka.cluster.alias": clusterName,
    }),
  };
  const metrics: { name: string; description: string; gauge: { dataPoints: object[] } }[] = [];
  const takeRequest = (): object => ({
    resourceMetrics: [
      {
        resource,
        scopeMetrics: [{ scope: { name: "@naru/monitor" }, metrics: metrics.splice(0) }],
      },
    ],
  });

  let count = 0;
  for (const family of [
    ...familiesUpTo(detail, otlpFamilies),
    ...(detail === "group" ? groupLag : []),
  ]) {
    for (const [labels, value] of family.samples(view)) {
      if (metrics.at(-1)?.name !== family.name)
        metrics.push({ name: family.name, description: family.help, gauge: { dataPoints: [] } });
      // Protobuf's JSON mapping encodes 64-bit integers as strings.
      metrics.at(-1)!.gauge.dataPoints.push({
        attributes: attributesOf(labels),
        timeUnixNano: `${nowMs}000000`,
        asInt: String(value),
      });
      count += 1;
      if (count % POINTS_PER_REQUEST === 0) yield takeRequest();
    }
  }

  if (metrics.length > 0) yield takeRequest();
}

function attributesOf(labels: Labels): object[] {
  return Object.entries(labels).map(([key, value]) => ({
    key,
    value: typeof value === "number" ? { intValue: String(value) } : { stringValue: value },
  }));
}
