import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const user = { name: "user", doc: "User name, or '*' for all users." } as const;

/** The options shared by all `acl` commands. */
const aclFlags = [
  {
    name: "produce",
    kind: "list",
    value: "TOPIC",
    doc: "Producer access to a topic. 'orders-*' matches a prefix and '*' matches all topics.",
  },
  {
    name: "consume",
    kind: "list",
    value: "TOPIC",
    doc: "Consumer access to a topic. Use --group to specify the consumer group.",
  },
  {
    name: "operation",
    kind: "list",
    value: "NAME",
    doc: "Operation, such as ALTER, on the specified resources.",
  },
  { name: "topic", kind: "list", value: "TOPIC", doc: "Topic resource for --operation." },
  {
    name: "group",
    kind: "list",
    value: "GROUP",
    doc: "Group resource for --consume or --operation.",
  },
  {
    name: "transactional-id",
    kind: "list",
    value: "ID",
    doc: "Transactional ID resource for --produce or --operation.",
  },
  { name: "cluster", kind: "switch", doc: "Use the cluster as the resource for --operation." },
  {
    name: "host",
    kind: "text",
    value: "ADDRESS",
    doc: "Client IP address, or a CIDR range such as 10.0.0.0/8. Default: all addresses.",
  },
  ...clusterOptions,
] as const;

export const allowDeclaration = {
  name: "acl allow",
  summary: "Add ACLs that allow an operation.",
  details:
    "As in kafka-acls.sh, --produce allows WRITE, CREATE and DESCRIBE, and --consume allows READ and DESCRIBE.",
  arguments: [user],
  options: aclFlags,
  examples: [
    { line: "naru acl allow alice --produce orders", doc: "Allow alice to produce to orders." },
    {
      line: 'naru acl allow bob --consume "orders-*" --group billing',
      doc: "Allow bob to consume all topics with a prefix.",
    },
    {
      line: "naru acl allow ops --operation ALTER --topic orders",
      doc: "Allow a specific operation.",
    },
  ],
} as const satisfies CommandDeclaration;

export const denyDeclaration = {
  name: "acl deny",
  summary: "Add ACLs that deny an operation.",
  details:
    "Deny ACLs take precedence over allow ACLs. --produce denies only WRITE on the topic, " +
    "and --consume denies only READ.",
  arguments: [user],
  options: aclFlags,
  examples: [
    {
      line: "naru acl deny bob --consume orders-secret",
      doc: "Exclude one topic from a prefix ACL.",
    },
  ],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  name: "acl remove",
  summary: "Remove the ACLs that 'acl allow' adds for the same options.",
  arguments: [user],
  options: [
    { name: "deny", kind: "switch", doc: "Remove ACLs added by 'acl deny' instead." },
    ...aclFlags,
  ],
  examples: [
    {
      line: "naru acl remove alice --produce orders",
      doc: "Revoke producer access, effective immediately.",
    },
  ],
} as const satisfies CommandDeclaration;

export const checkDeclaration = {
  name: "acl check",
  summary: "Check whether a user is authorized for an operation.",
  details: "Exits with code 0 if the operation is allowed and 1 if it is denied.",
  arguments: [user],
  options: aclFlags,
  examples: [
    {
      line: "naru acl check alice --produce orders",
      doc: "Print the result and the ACL that decides it.",
    },
  ],
} as const satisfies CommandDeclaration;

export const listDeclaration = {
  name: "acl list",
  summary: "List ACLs, optionally filtered by user or resource.",
  arguments: [{ ...user, isOptional: true }],
  options: [json, ...aclFlags],
  examples: [
    {
      line: "naru acl list --topic orders",
      doc: "List the ACLs for a topic, including prefix and wildcard matches.",
    },
  ],
} as const satisfies CommandDeclaration;

export type AclOptions = OptionsOf<typeof allowDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
export type ListOptions = Omit<OptionsOf<typeof listDeclaration>, "user"> & {
  readonly user?: string;
};
