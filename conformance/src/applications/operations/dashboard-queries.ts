import * as fs from "node:fs";
import * as path from "node:path";

/** Our dashboard and alert rules. */
export const monitoringFolder = path.join(
  import.meta.dirname,
  "../../../../docs/operating/monitoring",
);

const TOPICS = '{instance="$instance",topic=~"$topic"}';
const CLUSTER = 'namespace="$namespace",cluster_name="$cluster"';
const GROUPS = `{${CLUSTER},group=~"$group",group!=""}`;

/** What Grafana's dashboard 7589 and kafka-lag-exporter's ask, but for the panels about a JVM. */
const foreignQueries = [
  `sum(rate(kafka_topic_partition_current_offset${TOPICS}[1m])) by (topic)`,
  `sum(kafka_consumergroup_lag${TOPICS}) by (consumergroup, topic)`,
  `sum(delta(kafka_topic_partition_current_offset${TOPICS}[5m])/5) by (topic)`,
  `sum(delta(kafka_consumergroup_current_offset${TOPICS}[5m])/5) by (consumergroup, topic)`,
  `sum by(topic) (kafka_topic_partitions${TOPICS})`,
  ...["max_lag_seconds", "lag_seconds", "max_lag", "lag"].map(
    (name) => `topk(25, kafka_consumergroup_group_${name}${GROUPS})`,
  ),
  `max(kafka_consumergroup_group_lag_seconds${GROUPS}) by (group)`,
  `sum(kafka_consumergroup_group_offset${GROUPS})`,
  `sum((kafka_consumergroup_group_offset${GROUPS} * 0) + ` +
    "on(namespace,cluster_name,topic,partition) group_left() " +
    `kafka_partition_latest_offset{${CLUSTER}})`,
];

/**
 * The queries of those two and of ours, with their variables filled. Those that are not named match
 * all.
 */
export function dashboardQueries(variables: Readonly<Record<string, string>>): string[] {
  return withVariables([...foreignQueries, ...queriesOf("grafana-dashboard.json")], variables);
}

/** Returns the queries of the broker dashboard, with their variables filled. */
export function brokerDashboardQueries(variables: Readonly<Record<string, string>>): string[] {
  return withVariables(queriesOf("broker-dashboard.json"), variables);
}

function queriesOf(file: string): string[] {
  const { panels } = JSON.parse(fs.readFileSync(path.join(monitoringFolder, file), "utf8")) as {
    panels: { targets: { expr: string }[] }[];
  };
  return panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
}

function withVariables(queries: string[], variables: Readonly<Record<string, string>>): string[] {
  return queries.map((query) =>
    query.replace(/\$(\w+)/g, (_, name: string) => variables[name] ?? ".*"),
  );
}
