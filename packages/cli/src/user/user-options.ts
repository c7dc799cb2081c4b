import { clusterOptions, json, type CommandDeclaration, type OptionsOf } from "../command.ts";

const name = { name: "name", doc: "The user's name." } as const;
const passwordFile = {
  name: "password-file",
  kind: "text",
  value: "FILE",
  doc: "A file with the password; - is standard input.",
} as const;
const mechanism = {
  name: "mechanism",
  kind: "text",
  value: "NAME",
  default: "SCRAM-SHA-512",
  choices: ["SCRAM-SHA-512", "SCRAM-SHA-256"],
  doc: "How the user logs in.",
} as const;

export const createDeclaration = {
  words: "user create",
  summary: "Create a user that logs in by SCRAM.",
  details: "Without --password-file a password is made up, and printed this once.",
  arguments: [name],
  options: [passwordFile, mechanism, ...clusterOptions],
  examples: [{ line: "naru user create alice", doc: "Prints her password, once." }],
} as const satisfies CommandDeclaration;

export const listDeclaration = {
  words: "user list",
  summary: "List the users of SCRAM, and quotas of users.",
  arguments: [],
  options: [json, ...clusterOptions],
  examples: [{ line: "naru user list", doc: "Users with their quotas." }],
} as const satisfies CommandDeclaration;

export const alterDeclaration = {
  words: "user alter",
  summary: "Give a user another password, or quotas.",
  details:
    "A quota holds on each broker, for all connections of the user together; 'none' removes it. A new password ends no connection.",
  arguments: [name],
  options: [
    { name: "new-password", kind: "switch", doc: "Make up a password, and print it." },
    passwordFile,
    {
      name: "produce-rate",
      kind: "text",
      value: "BYTES",
      doc: "Bytes a second, such as 10MB or 512KiB.",
    },
    { name: "consume-rate", kind: "text", value: "BYTES", doc: "The same for fetches." },
    {
      name: "request-percentage",
      kind: "text",
      value: "N",
      doc: "The broker's time; 100 is all of it.",
    },
    {
      name: "mutation-rate",
      kind: "text",
      value: "N",
      doc: "Partitions created or deleted a second.",
    },
    ...clusterOptions,
  ],
  examples: [
    { line: "naru user alter alice --produce-rate 10MB", doc: "Slows her down beyond that." },
    { line: "naru user alter alice --new-password", doc: "The old one is refused from now on." },
  ],
} as const satisfies CommandDeclaration;

export const deleteDeclaration = {
  words: "user delete",
  summary: "Delete a user's credentials.",
  details:
    "Naru ends the user's connections. ACLs and quotas stay, and hold for a later user of that name.",
  arguments: [name],
  options: [...clusterOptions],
  examples: [{ line: "naru user delete alice", doc: "She can no longer log in." }],
} as const satisfies CommandDeclaration;

export const settingsDeclaration = {
  words: "user settings",
  summary: "Print what a client needs to log in as a user.",
  details:
    "Address and authority are those of --command-config. The broker does " +
    "not know the password: it is filled in only with --password-file.",
  arguments: [name],
  options: [
    {
      name: "for",
      kind: "text",
      value: "CLIENT",
      default: "java",
      choices: ["java", "kafkajs", "python", "kcat", "naru"],
      doc: "The client. The file for java also serves as --command-config.",
    },
    passwordFile,
    ...clusterOptions,
  ],
  examples: [{ line: "naru user settings alice --for kafkajs", doc: "Code to paste." }],
} as const satisfies CommandDeclaration;

export type CreateOptions = OptionsOf<typeof createDeclaration>;
export type ListOptions = OptionsOf<typeof listDeclaration>;
export type AlterOptions = OptionsOf<typeof alterDeclaration>;
export type DeleteOptions = OptionsOf<typeof deleteDeclaration>;
export type SettingsOptions = OptionsOf<typeof settingsDeclaration>;
