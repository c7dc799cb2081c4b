import { commandConfig, helpAndVersion, type Flag } from "../framework/flag.ts";

export const flags = {
  "bootstrap-server": {
    value: "String: server(s) to use for bootstrapping",
    doc: "REQUIRED: the Kafka server to connect to.",
  },
  "command-config": commandConfig,
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;
