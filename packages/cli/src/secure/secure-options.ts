import type { OptionDeclaration } from "../command.ts";

/** The options of every command that starts a node. */
export const secureOptions = [
  {
    name: "secure",
    kind: "switch",
    doc: "TLS, logins and permissions. The first such start makes keys, certificates and a server.properties.",
  },
  {
    name: "secure-dir",
    kind: "text",
    value: "DIR",
    doc: "Where --secure keeps its files. Default: ./naru-secure.",
  },
] as const satisfies readonly OptionDeclaration[];
