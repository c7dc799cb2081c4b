// The flags of Kafka 4.3's kafka-acls.
import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server to connect to",
    doc: "Comma-separated brokers to connect to.",
  },
  "bootstrap-controller": {
    value: "String: controller to connect to",
    doc: "Controllers to connect to, instead of brokers.",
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
    doc: "Resource pattern type. ANY and MATCH apply to --list and --remove. Default: LITERAL.",
  },
  operation: {
    value: "String",
    doc: "An operation, such as Read or DescribeConfigs. Default: All.",
  },
  "allow-principal": {
    value: "String: allow-principal",
    doc: "Principal to allow, such as User:alice.",
  },
  "deny-principal": {
    value: "String: deny-principal",
    doc: "Principal to deny. Overrides any allow ACL.",
  },
  "allow-host": {
    value: "String: allow-host",
    doc: "An IP address or CIDR range of --allow-principal. Default: all.",
  },
  "deny-host": {
    value: "String: deny-host",
    doc: "An IP address or CIDR range of --deny-principal. Default: all.",
  },
  principal: {
    value: "String: principal",
    isOptional: true,
    doc: "List only the ACLs of this principal.",
  },
  producer: {
    doc: "WRITE, DESCRIBE and CREATE on the topics; WRITE and DESCRIBE on transactional ids.",
  },
  idempotent: { doc: "With --producer: IDEMPOTENT_WRITE on the cluster, too." },
  consumer: { doc: "READ and DESCRIBE on the topics, and READ on the groups." },
  force: { doc: "Skip the confirmation prompt." },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export type ToolOptions = ParsedFlags<keyof typeof flags>;
