import * as fs from "node:fs";
import * as path from "node:path";

/** Directory of Naru's Grafana dashboards and Prometheus alert rules. */
export const monitoringDirectory = path.join(
  import.meta.dirname,
  "../../../../docs/operating/monitoring",
);

const TOPICS = '{instance="$instance",topic=~"$topic"}';
const CLUSTER = 'namespace="$namespace",cluster_name="$cluster"';
const GROUPS = `{${CLUSTER},group=~"$group",group!=""}`;

/** Queries of Grafana dashboard 7589 and the kafka-lag-exporter dashboard, except JVM panels. */
const thirdPartyQueries = [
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
 * Returns the queries of the third-party lag dashboards and of Naru's, with variables substituted.
 * A variable that is not supplied matches everything.
 */
export function dashboardQueries(variables: Readonly<Record<string, string>>): string[] {
  return withVariables([...thirdPartyQueries, ...queriesOf("grafana-dashboard.json")], variables);
}

/** Returns the queries of the broker dashboard, with variables substituted. */
export function brokerDashboardQueries(variables: Readonly<Record<string, string>>): string[] {
  return withVariables(queriesOf("broker-dashboard.json"), variables);
}

function queriesOf(file: string): string[] {
  const { panels } = JSON.parse(fs.readFileSync(path.join(monitoringDirectory, file), "utf8")) as {
    panels: { targets: { expr: string }[] }[];
  };
  return panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
}

function withVariables(queries: string[], variables: Readonly<Record<string, string>>): string[] {
  return queries.map((query) =>
    query.replace(/\$(\w+)/g, (_, name: string) => variables[name] ?? ".*"),
  );
}
