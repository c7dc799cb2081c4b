// The subcommands and flags of Kafka 4.3's kafka-transactions.

/** The definition of a flag: its values, and whether it is required. */
export interface TransactionsFlag {
  readonly kind: "text" | "Integer" | "Long" | "Short";
  readonly isRequired?: boolean;
  readonly doc: string;
}

interface Subcommand {
  readonly doc: string;
  readonly flags: Readonly<Record<string, TransactionsFlag>>;
}

export const globalFlags = {
  "bootstrap-server": {
    kind: "text",
    isRequired: true,
    doc: "Comma-separated servers to connect to, as host:port.",
  },
  "command-config": { kind: "text", doc: "Client properties file." },
} as const satisfies Record<string, TransactionsFlag>;

const topic = { kind: "text", isRequired: true, doc: "The topic." } as const;
const partition = {
  kind: "Integer",
  isRequired: true,
  doc: "The number of the partition.",
} as const;

export const subcommands = {
  list: {
    doc: "List transactional ids.",
    flags: {
      "duration-filter": {
        kind: "Long",
        doc: "Minimum duration in milliseconds. A negative value lists all.",
      },
      "transactional-id-pattern": {
        kind: "text",
        doc: "Only ids that this regular expression matches as a whole.",
      },
    },
  },
  describe: {
    doc: "Describe the state of a transactional id.",
    flags: {
      "transactional-id": { kind: "text", isRequired: true, doc: "The transactional id." },
    },
  },
  "describe-producers": {
    doc: "Describe the active producers of a partition.",
    flags: {
      "broker-id": {
        kind: "Integer",
        doc: "Query this broker's replica instead of the leader.",
      },
      topic,
      partition,
    },
  },
  abort: {
    doc: "Abort a hanging transaction, bypassing its coordinator.",
    flags: {
      topic,
      partition,
      "start-offset": { kind: "Long", doc: "First offset of the transaction." },
      "producer-id": { kind: "Long", doc: "For brokers before 3.0: the producer's id." },
      "producer-epoch": { kind: "Short", doc: "For brokers before 3.0: the producer's epoch." },
      "coordinator-epoch": {
        kind: "Integer",
        doc: "For brokers before 3.0: the coordinator's epoch.",
      },
    },
  },
  "find-hanging": {
    doc: "Find hanging transactions.",
    flags: {
      "broker-id": { kind: "Integer", doc: "Search the replicas on this broker." },
      "max-transaction-timeout": {
        kind: "Integer",
        doc: "Minimum transaction age in minutes. Default: 15.",
      },
      topic: { kind: "text", doc: "Search only this topic." },
      partition: { kind: "Integer", doc: "Search only this partition of the topic." },
    },
  },
  forceTerminateTransaction: {
    doc: "Abort a transactional id's open transaction, and fence its producer.",
    flags: {
      transactionalId: { kind: "text", isRequired: true, doc: "The transactional id." },
    },
  },
} as const satisfies Record<string, Subcommand>;

export type SubcommandName = keyof typeof subcommands;
