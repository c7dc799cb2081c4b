import type { OptionDeclaration } from "../command.ts";

/** The options of every command that starts a node. */
export const secureOptions = [
  {
    name: "secure",
    kind: "switch",
    doc: "Enable TLS, authentication and ACLs. The first start generates keys, certificates and server.properties.",
  },
  {
    name: "secure-dir",
    kind: "text",
    value: "DIR",
    doc: "Directory for the files that --secure generates. Default: ./naru-secure.",
  },
] as const satisfies readonly OptionDeclaration[];
