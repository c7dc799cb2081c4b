import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const user = { name: "user", doc: "A user's name, or '*' for everybody." } as const;

/** The words that all `acl` commands share. */
const words = [
  {
    name: "produce",
    kind: "list",
    value: "TOPIC",
    doc: "Writing to a topic. 'orders-*' is a prefix, '*' all.",
  },
  {
    name: "consume",
    kind: "list",
    value: "TOPIC",
    doc: "Reading a topic, in the group of --group.",
  },
  {
    name: "operation",
    kind: "list",
    value: "NAME",
    doc: "Any operation, such as ALTER, on the resources named.",
  },
  { name: "topic", kind: "list", value: "TOPIC", doc: "A topic for --operation." },
  { name: "group", kind: "list", value: "GROUP", doc: "A group for --consume or --operation." },
  {
    name: "transactional-id",
    kind: "list",
    value: "ID",
    doc: "An id for --produce or --operation.",
  },
  { name: "cluster", kind: "switch", doc: "The cluster, for --operation." },
  {
    name: "host",
    kind: "text",
    value: "ADDRESS",
    doc: "One IP address of the client. Default: all.",
  },
  ...clusterOptions,
] as const;

export const allowDeclaration = {
  words: "acl allow",
  summary: "Allow a user something.",
  details:
    "--produce allows WRITE, CREATE and DESCRIBE, and --consume READ and DESCRIBE, as kafka-acls does.",
  arguments: [user],
  options: words,
  examples: [
    { line: "naru acl allow alice --produce orders", doc: "She may write to it." },
    { line: "naru acl allow bob --consume 'orders-*' --group billing", doc: "Topics by prefix." },
    { line: "naru acl allow ops --operation ALTER --topic orders", doc: "Any other operation." },
  ],
} as const satisfies CommandDeclaration;

export const denyDeclaration = {
  words: "acl deny",
  summary: "Forbid a user something, whatever allows it.",
  details: "--produce forbids just WRITE of the topic, and --consume just READ.",
  arguments: [user],
  options: words,
  examples: [
    { line: "naru acl deny bob --consume orders-secret", doc: "An exception to a prefix." },
  ],
} as const satisfies CommandDeclaration;

export const removeDeclaration = {
  words: "acl remove",
  summary: "Undo an 'acl allow' with the same words.",
  arguments: [user],
  options: [{ name: "deny", kind: "switch", doc: "Undo an 'acl deny'." }, ...words],
  examples: [{ line: "naru acl remove alice --produce orders", doc: "Holds at once." }],
} as const satisfies CommandDeclaration;

export const checkDeclaration = {
  words: "acl check",
  summary: "Say whether a user may do something, and why.",
  details: "Ends with exit code 0 for yes, and 1 for no.",
  arguments: [user],
  options: words,
  examples: [
    { line: "naru acl check alice --produce orders", doc: "Yes or no, and by which rule." },
  ],
} as const satisfies CommandDeclaration;

export const listDeclaration = {
  words: "acl list",
  summary: "List ACLs: all, or those that concern a user or a resource.",
  arguments: [{ ...user, isOptional: true }],
  options: [json, ...words],
  examples: [{ line: "naru acl list --topic orders", doc: "Prefixes and '*' that cover it, too." }],
} as const satisfies CommandDeclaration;

export type AclOptions = OptionsOf<typeof allowDeclaration>;
export type RemoveOptions = OptionsOf<typeof removeDeclaration>;
export type ListOptions = Omit<OptionsOf<typeof listDeclaration>, "user"> & {
  readonly user?: string;
};
