/** The definition of a flag. Parsing, validation and help are derived from it. */
export interface Flag {
  /** The value's placeholder in the help. A flag without one is a switch. */
  readonly value?: string;
  /** Whether the value may be omitted. */
  readonly isOptional?: boolean;
  /** Flags of which at least one must also be present. Default: no restriction. */
  readonly onlyWith?: readonly string[];
  readonly doc: string;
}

/** The --command-config flag of tools that use an admin client. */
export const commandConfig = {
  value: "String: command config property file",
  doc: "Client properties file.",
} as const satisfies Flag;

/** The two flags that every tool has. `runTool` handles them. */
export const helpAndVersion = {
  help: { doc: "Print this help." },
  version: { doc: "Print the Apache Kafka version that this tool matches." },
} as const satisfies Record<string, Flag>;
