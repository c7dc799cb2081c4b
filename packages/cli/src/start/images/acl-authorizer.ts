import { ConfigError, type ConfigEntry } from "@naru/config";
import { Settings, type ImageContext } from "./image-context.ts";

const KEY = "authorizer.class.name";
const STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const zooKeeperAuthorizers = [
  "kafka.security.authorizer.AclAuthorizer",
  "kafka.security.auth.SimpleAclAuthorizer",
];
const OFFSETS_REPLICAS = "offsets.topic.replication.factor";
/** In a cluster of one broker, none of these keys is normally above 1. */
const countKeys = [
  OFFSETS_REPLICAS,
  "default.replication.factor",
  "transaction.state.log.replication.factor",
  "min.insync.replicas",
  "broker.id",
  "node.id",
];

/**
 * Replaces ZooKeeper's authorizer with KRaft's. Throws if the node seems to be one of several
 * ZooKeeper brokers, each of which would become a separate cluster with its own ACLs.
 */
export function withStandardAuthorizer(
  entries: readonly ConfigEntry[],
  { environment, warn }: Pick<ImageContext, "environment" | "warn">,
): ConfigEntry[] {
  const entry = entries.findLast(({ key }) => key === KEY);
  const name = entry?.value.trim() ?? "";
  if (entry === undefined || !zooKeeperAuthorizers.includes(name)) return [...entries];

  const evidence = multiBrokerEvidence(entries, Object.keys(environment));
  if (evidence !== undefined) {
    const problem =
      `${KEY}: ${name} is accepted only for a single broker, but ${evidence}. Naru does not use ZooKeeper, so each ` +
      "broker would be a separate cluster. For several brokers, set process.roles and controller.quorum.voters. " +
      `For a single broker, set ${KEY}=${STANDARD_AUTHORIZER}.`;
    throw new ConfigError([{ key: KEY, source: entry.source, problem }]);
  }

  warn(
    `${entry.source}: using StandardAuthorizer in place of ${name}. ACLs stored in ZooKeeper are not imported. ` +
      "Create them again with kafka-acls.sh.",
  );
  return entries.map((each) => (each.key === KEY ? { ...each, value: STANDARD_AUTHORIZER } : each));
}

function multiBrokerEvidence(
  entries: readonly ConfigEntry[],
  variables: readonly string[],
): string | undefined {
  const settings = new Settings(entries);
  const zooKeeper = entries.findLast(({ key }) => key === "zookeeper.connect");
  if (zooKeeper === undefined || settings.list("process.roles").length > 0) return undefined;
  const keyAboveOne = countKeys.find((key) => Number(settings.get(key)) > 1);
  if (keyAboveOne !== undefined) return `${keyAboveOne} is ${settings.get(keyAboveOne)}`;
  if (settings.list(zooKeeper.key).length > 1) return "zookeeper.connect lists several servers";
  const command = variables.find((name) => /^(KAFKA_)?BROKER_ID_COMMAND$/.test(name));
  if (command !== undefined) return `${command} is set`;
  // Bitnami's image sets the replication factor to 1 itself.
  if (settings.get(OFFSETS_REPLICAS) !== undefined || zooKeeper.source.startsWith("KAFKA_CFG_"))
    return undefined;
  return `${OFFSETS_REPLICAS} has Kafka's default of 3`;
}
