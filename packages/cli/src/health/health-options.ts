import { clusterOptions, type CommandDeclaration, type OptionsOf } from "../command.ts";

export const healthDeclaration = {
  name: "health",
  summary: "Check that a broker or controller responds.",
  details:
    "Exits with 0 if every given address responds, and otherwise with 1. It makes one attempt and " +
    "never connects to advertised addresses, so the result does not depend on other nodes.",
  arguments: [],
  options: [
    ...clusterOptions,
    {
      name: "config",
      kind: "text",
      value: "FILE",
      doc: "Take the address and the node ID from this broker properties file.",
    },
    {
      name: "config-from-env",
      kind: "switch",
      doc: "Take the address and the node ID from the KAFKA_* variables, as 'naru start' does.",
    },
    {
      name: "node-id",
      kind: "integer",
      value: "N",
      doc: "Also require that the cluster metadata lists this broker as unfenced.",
    },
    {
      name: "timeout-ms",
      kind: "integer",
      value: "N",
      default: 5_000,
      doc: "Maximum duration of the check.",
    },
  ],
  examples: [
    { line: "naru health", doc: "Check the broker on localhost:9092." },
    { line: "naru health --config-from-env", doc: "Check the broker in this container." },
  ],
} as const satisfies CommandDeclaration;

export type HealthOptions = OptionsOf<typeof healthDeclaration>;
