// The flags of Kafka 4.3's kafka-acls, declared once.
import { commandConfig, helpAndVersion, type Flag } from "../kafka-tool/flag.ts";
import type { GivenFlags } from "../kafka-tool/given-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "The brokers to connect to, by comma.",
  },
  "bootstrap-controller": {
    value: "String: controller to connect to",
    doc: "Controllers, in place of brokers.",
  },
  "command-config": commandConfig,
  add: { doc: "Add ACLs." },
  remove: { doc: "Remove ACLs: all of a resource when no principal is named." },
  list: { doc: "List ACLs: all, or those of the resources named." },
  topic: { value: "String: topic", doc: "A topic, or '*' for all." },
  group: { value: "String: group", doc: "A group, or '*' for all." },
  cluster: { doc: "The cluster." },
  "transactional-id": {
    value: "String: transactional-id",
    doc: "A transactional id, or '*' for all.",
  },
  "delegation-token": {
    value: "String: delegation-token",
    doc: "A delegation token, or '*' for all.",
  },
  "user-principal": {
    value: "String: user-principal",
    doc: "A user as a resource, for delegation tokens.",
  },
  "resource-pattern-type": {
    value: "ANY|MATCH|LITERAL|PREFIXED",
    doc: "How names are meant. ANY and MATCH are for --list and --remove. Default: LITERAL.",
  },
  operation: {
    value: "String",
    doc: "An operation, such as Read or DescribeConfigs. Default: All.",
  },
  "allow-principal": {
    value: "String: allow-principal",
    doc: "Who is allowed, such as User:alice.",
  },
  "deny-principal": { value: "String: deny-principal", doc: "Who is denied, whatever allows it." },
  "allow-host": {
    value: "String: allow-host",
    doc: "An IP address of --allow-principal. Default: all.",
  },
  "deny-host": {
    value: "String: deny-host",
    doc: "An IP address of --deny-principal. Default: all.",
  },
  principal: { value: "String: principal", isOptional: true, doc: "Whose ACLs are listed." },
  producer: {
    doc: "WRITE, DESCRIBE and CREATE on the topics; WRITE and DESCRIBE on transactional ids.",
  },
  idempotent: { doc: "With --producer: IDEMPOTENT_WRITE on the cluster, too." },
  consumer: { doc: "READ and DESCRIBE on the topics, and READ on the groups." },
  force: { doc: "Remove without asking." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type Given = GivenFlags<keyof typeof flags>;
