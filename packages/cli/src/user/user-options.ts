import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const name = { name: "name", doc: "User name." } as const;
const passwordFile = {
  name: "password-file",
  kind: "text",
  value: "FILE",
  doc: "File containing the password, or - for standard input.",
} as const;
const mechanism = {
  name: "mechanism",
  kind: "text",
  value: "NAME",
  default: "SCRAM-SHA-512",
  choices: ["SCRAM-SHA-512", "SCRAM-SHA-256"],
  doc: "SASL mechanism.",
} as const;

export const createDeclaration = {
  name: "user create",
  summary: "Create a SCRAM user.",
  details: "Without --password-file, a password is generated and printed once.",
  arguments: [name],
  options: [passwordFile, mechanism, ...clusterOptions],
  examples: [
    { line: "naru user create alice", doc: "Create a user and print the generated password." },
  ],
} as const satisfies CommandDeclaration;

export const listDeclaration = {
  name: "user list",
  summary: "List SCRAM users and user quotas.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru user list", doc: "List all users and their quotas." }],
} as const satisfies CommandDeclaration;

export const alterDeclaration = {
  name: "user alter",
  summary: "Change a user's password or quotas.",
  details:
    "Each broker applies a quota to all of the user's connections combined. The value " +
    "'none' removes a quota. Changing the password does not close existing connections.",
  arguments: [name],
  options: [
    { name: "new-password", kind: "switch", doc: "Generate a new password and print it." },
    passwordFile,
    {
      name: "produce-rate",
      kind: "text",
      value: "BYTES",
      doc: "Produce quota in bytes per second, such as 10MB or 512KiB.",
    },
    {
      name: "consume-rate",
      kind: "text",
      value: "BYTES",
      doc: "Fetch quota in bytes per second, such as 10MB or 512KiB.",
    },
    {
      name: "request-percentage",
      kind: "text",
      value: "N",
      doc: "Quota on broker request time, as a percentage. 100 is all of it.",
    },
    {
      name: "mutation-rate",
      kind: "text",
      value: "N",
      doc: "Quota on partitions created or deleted per second.",
    },
    ...clusterOptions,
  ],
  examples: [
    {
      line: "naru user alter alice --produce-rate 10MB",
      doc: "Throttle the user's producers to 10 MB/s.",
    },
    {
      line: "naru user alter alice --new-password",
      doc: "Replace the password. The old one is rejected immediately.",
    },
  ],
} as const satisfies CommandDeclaration;

export const deleteDeclaration = {
  name: "user delete",
  summary: "Delete a user's credentials and ALLOW rules.",
  details:
    "Prints the commands that restore the rules. DENY rules and quotas are kept, and apply to any " +
    "future user with the same name. Naru closes the user's connections.",
  arguments: [name],
  options: [
    {
      name: "keep-acls",
      kind: "switch",
      doc: "Keep the ALLOW rules, for example for a certificate or token with the same principal.",
    },
    ...clusterOptions,
  ],
  examples: [{ line: "naru user delete alice", doc: "Prevent alice from authenticating." }],
} as const satisfies CommandDeclaration;

export const settingsDeclaration = {
  name: "user settings",
  summary: "Print the client configuration for authenticating as a user.",
  details:
    "The broker address and CA certificate come from --command-config. The broker does not " +
    "store the password, so it is included only if you pass --password-file.",
  arguments: [name],
  options: [
    {
      name: "for",
      kind: "text",
      value: "CLIENT",
      default: "java",
      choices: ["java", "kafkajs", "python", "kcat", "naru"],
      doc: "Client library. The java output also works as a --command-config file.",
    },
    passwordFile,
    ...clusterOptions,
  ],
  examples: [
    { line: "naru user settings alice --for kafkajs", doc: "Print connection code for KafkaJS." },
  ],
} as const satisfies CommandDeclaration;

export type CreateOptions = OptionsOf<typeof createDeclaration>;
export type ListOptions = OptionsOf<typeof listDeclaration>;
export type AlterOptions = OptionsOf<typeof alterDeclaration>;
export type DeleteOptions = OptionsOf<typeof deleteDeclaration>;
export type SettingsOptions = OptionsOf<typeof settingsDeclaration>;
