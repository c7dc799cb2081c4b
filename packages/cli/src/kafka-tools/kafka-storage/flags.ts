// The flags of Kafka 4.3's kafka-storage.
import { helpAndVersion, type Flag } from "../framework/flag.ts";
import type { ParsedFlags } from "../framework/parsed-flags.ts";

export const flags = {
  config: { value: "CONFIG", doc: "-c: the server.properties of the node. For format and info." },
  "cluster-id": {
    value: "CLUSTER_ID",
    doc: "-t: the cluster id. Generate one with random-uuid.",
  },
  "add-scram": {
    value: "ADD_SCRAM",
    doc: "-S: a first user: 'SCRAM-SHA-512=[name=admin,password=secret]'; also iterations, salt, saltedpassword.",
  },
  "ignore-formatted": { doc: "-g: do not fail if the directory is already formatted." },
  "release-version": {
    value: "RELEASE_VERSION",
    doc: "-r: the feature levels of this release, 4.0 to 4.4. Default: 4.3.",
  },
  feature: { value: "FEATURE", doc: "-f: override a feature level, as NAME=LEVEL." },
  standalone: { doc: "-s: this controller is the only voter of a new quorum." },
  "no-initial-controllers": { doc: "-N: this node joins an existing quorum." },
  "initial-controllers": {
    value: "INITIAL_CONTROLLERS",
    doc: "-I: the voters of a new quorum, as ID@HOST:PORT:DIRECTORY_ID with commas between them.",
  },
  ...helpAndVersion,
} as const satisfies Record<string, Flag>;

export const shortFlags: Readonly<Record<string, keyof typeof flags>> = {
  "-c": "config",
  "-t": "cluster-id",
  "-S": "add-scram",
  "-g": "ignore-formatted",
  "-r": "release-version",
  "-f": "feature",
  "-s": "standalone",
  "-N": "no-initial-controllers",
  "-I": "initial-controllers",
  "-h": "help",
};

export type ToolOptions = ParsedFlags<keyof typeof flags>;
