// The metric families of `/metrics`. Names and labels match kafka_exporter and kafka-lag-exporter
// exactly, so that their dashboards and alert rules work unchanged.
import { healths, type PartitionLag } from "../findings.ts";
import type { PartitionState } from "../state/topic-state.ts";
import {
  eachGroup,
  eachGroupPartition,
  eachGroupTopic,
  eachPartition,
  eachTopic,
  defineFamilies,
  partitionLabels,
  offsetSumOf,
  seconds,
  startOffsetOf,
  wholeCluster,
  type Family,
  type GroupTopic,
  type Source,
} from "./series.ts";

/** kafka_exporter's value for a partition without a commit, if others in its topic have one. */
const NO_COMMIT = -1;

function uncommittedLogs({ positions }: GroupTopic): PartitionState[] {
  const { logs } = positions[0]!.log.topic;
  if (logs.length === positions.length) return [];
  const committed = new Set(positions.map(({ log }) => log));
  return logs.filter((log) => !committed.has(log));
}

const withUncommitted: Source<{
  group: string;
  found: Pick<PartitionLag, "topic" | "partition" | "lag" | "committedOffset">;
}> = {
  detail: "partition",
  *items(view) {
    for (const groupTopic of eachGroupTopic.items(view)) {
      const { group } = groupTopic;
      for (const { found } of groupTopic.positions) yield { group, found };
      for (const log of uncommittedLogs(groupTopic)) {
        yield {
          group,
          found: {
            topic: log.topic.name,
            partition: log.view.index,
            lag: NO_COMMIT,
            committedOffset: NO_COMMIT,
          },
        };
      }
    }
  },
};

/** The metrics of danielqsj/kafka_exporter, as used by Grafana dashboard 7589. */
export const kafkaExporterFamilies: readonly Family[] = [
  ...defineFamilies(wholeCluster, () => ({}), {
    kafka_brokers: ["Brokers in the cluster.", (view) => view.brokers.size],
  }),
  ...defineFamilies(
    { detail: "group", items: (view) => view.brokers.values() },
    ({ nodeId, host, port }) => ({ id: nodeId, address: `${host}:${port}` }),
    {
      kafka_broker_info: ["1 for each broker.", () => 1],
    },
  ),
  ...defineFamilies(eachTopic, ({ name }) => ({ topic: name }), {
    kafka_topic_partitions: ["Partitions of a topic.", ({ logs }) => logs.length],
  }),
  ...defineFamilies(eachPartition, partitionLabels, {
    kafka_topic_partition_current_offset: ["High watermark.", ({ endOffset }) => endOffset],
    kafka_topic_partition_oldest_offset: ["Log start offset.", startOffsetOf],
    kafka_topic_partition_in_sync_replica: [
      "Number of in-sync replicas.",
      ({ view }) => view.isr.length,
    ],
    kafka_topic_partition_leader: [
      "Node ID of the leader. Absent if the partition has no leader.",
      ({ view }) => (view.leaderId < 0 ? null : view.leaderId),
    ],
    kafka_topic_partition_leader_is_preferred: [
      "1 if the preferred replica is the leader.",
      ({ view }) => Number(view.leaderId === view.replicas[0]),
    ],
    kafka_topic_partition_replicas: ["Replicas.", ({ view }) => view.replicas.length],
    kafka_topic_partition_under_replicated_partition: [
      "1 if the partition is under-replicated.",
      ({ view }) => Number(view.isr.length < view.replicas.length),
    ],
  }),
  ...defineFamilies(
    withUncommitted,
    ({ group, found }) => ({
      consumergroup: group,
      topic: found.topic,
      partition: found.partition,
    }),
    {
      kafka_consumergroup_current_offset: [
        "Committed offset, or -1 if there is none.",
        ({ found }) => found.committedOffset,
      ],
      kafka_consumergroup_lag: [
        "Lag in records, or -1 if there is no committed offset.",
        ({ found }) => found.lag,
      ],
    },
  ),
  ...defineFamilies(
    eachGroupTopic,
    ({ group, found }) => ({ consumergroup: group, topic: found.topic }),
    {
      kafka_consumergroup_current_offset_sum: [
        "Sum of the committed offsets in a topic.",
        (groupTopic) => offsetSumOf(groupTopic) + NO_COMMIT * uncommittedLogs(groupTopic).length,
      ],
      kafka_consumergroup_lag_sum: ["Lag in a topic.", ({ found }) => found.lag],
    },
  ),
  ...defineFamilies(eachGroup, ({ groupId }) => ({ consumergroup: groupId }), {
    kafka_consumergroup_members: ["Members of a group.", ({ memberCount }) => memberCount],
  }),
];

const NO_MEMBER = { host: "unknown", memberId: "unknown", clientId: "unknown" };

/** The metrics of kafka-lag-exporter, then Naru's own. All have a `cluster_name` label. */
export const namedClusterFamilies: readonly Family[] = [
  ...defineFamilies(eachPartition, partitionLabels, {
    kafka_partition_latest_offset: ["High watermark.", ({ endOffset }) => endOffset],
    kafka_partition_earliest_offset: ["Log start offset.", startOffsetOf],
  }),
  ...defineFamilies(
    eachGroupPartition,
    ({ group, found: { topic, partition, member } }) => {
      const { host, memberId, clientId } = member ?? NO_MEMBER;
      return {
        group,
        topic,
        partition,
        member_host: host,
        consumer_id: memberId,
        client_id: clientId,
      };
    },
    {
      kafka_consumergroup_group_offset: ["Committed offset.", ({ found }) => found.committedOffset],
      kafka_consumergroup_group_lag: ["Lag in records.", ({ found }) => found.lag],
      kafka_consumergroup_group_lag_seconds: [
        "Age of the oldest unconsumed record.",
        ({ found }) => seconds(found.waitingMs),
      ],
    },
  ),
  ...defineFamilies(eachGroupTopic, ({ group, found }) => ({ group, topic: found.topic }), {
    kafka_consumergroup_group_topic_sum_lag: ["Lag in a topic.", ({ found }) => found.lag],
  }),
  ...defineFamilies(
    { detail: "group", items: (view) => view.viewedGroups() },
    ({ summary }) => ({ group: summary.groupId }),
    {
      kafka_consumergroup_group_max_lag: [
        "Highest lag of a group's partitions.",
        ({ summary, positions }) =>
          summary.lag && positions.reduce((max, { found }) => Math.max(max, found.lag ?? 0), 0),
      ],
    },
  ),
  ...defineFamilies(eachGroup, ({ groupId }) => ({ group: groupId }), {
    kafka_consumergroup_group_max_lag_seconds: [
      "Age of the oldest unconsumed record across a group's partitions.",
      ({ waitingMs }) => seconds(waitingMs),
    ],
    kafka_consumergroup_group_sum_lag: ["Lag of a group.", ({ lag }) => lag],
    naru_group_trend_records_per_second: [
      "Rate of change of the lag. Negative while the lag is shrinking.",
      ({ recordsPerSecond: rates }) => rates && rates.in - rates.out,
    ],
    naru_group_caught_up_in_seconds: [
      "Estimated time until the group catches up. Absent if it is not catching up.",
      ({ caughtUpInMs }) => seconds(caughtUpInMs),
    ],
    naru_group_first_loss_in_seconds: [
      "Estimated time until retention can delete an unconsumed record. Absent if no loss is forecast.",
      ({ firstLossInMs }) => seconds(firstLossInMs),
    ],
    naru_group_lost_records_total: [
      "Records deleted before they were consumed.",
      ({ lostRecords }) => lostRecords,
    ],
  }),
  ...defineFamilies(
    {
      detail: "group",
      items: (view) =>
        view.summaries().flatMap((summary) => healths.map((health) => ({ summary, health }))),
    },
    ({ summary, health }) => ({ group: summary.groupId, health }),
    {
      naru_group_health: [
        "1 for the group's current health state, 0 for the other states.",
        ({ summary, health }) => Number(summary.health === health),
      ],
    },
  ),
  ...defineFamilies(
    eachGroup,
    ({ groupId, outage }) => ({ group: groupId, health: outage!.health }),
    {
      naru_group_outage: [
        "1 from the time a group's alert is due until it resolves. Absent otherwise.",
        ({ outage }) => (outage === undefined ? null : 1),
      ],
    },
  ),
];
