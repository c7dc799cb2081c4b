/** The package managers and `node_modules` layouts that users install Naru with. */
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { toolBinary } from "./node-versions.ts";
import { npmProject } from "./npm-project.ts";

export interface PackageManager {
  readonly name: string;
  /** The command that installs the dependencies in `package.json`. */
  readonly install: readonly string[];
  /** The command that runs Node with those dependencies. */
  readonly node: readonly string[];
  /** Configuration files for a project that installs from this registry. */
  readonly files: (registry: string) => Readonly<Record<string, string>>;
}

const directory = path.join(cacheDirectory, "package-managers");
const dependencies = { "@yarnpkg/cli-dist": "4.19.0", yarn: "1.22.22" };
const node = [process.execPath];

/** Yarn Classic and Yarn Berry. `nodeVersions` installs pnpm. */
export const yarnVersions: Prerequisite = npmProject(directory, JSON.stringify({ dependencies }));

export const npm: PackageManager = {
  name: "npm",
  install: ["npm", "install", "--cache=.cache", "--ignore-scripts", "--no-audit"],
  node,
  files: npmrc,
};

export const pnpm: PackageManager = {
  name: "pnpm",
  install: [toolBinary("pnpm"), "install", "--ignore-scripts"],
  node,
  files: (registry) => ({
    ...npmrc(registry),
    "pnpm-workspace.yaml": "storeDir: .store\ncacheDir: .cache\nminimumReleaseAge: 0\n",
  }),
};

export const yarnClassic: PackageManager = {
  name: "Yarn Classic",
  install: [...yarnOf("yarn"), "install", "--ignore-scripts", "--cache-folder=.cache"],
  node,
  files: (registry) => ({ ...npmrc(registry), ".yarnrc": "disable-self-update-check true\n" }),
};

export function yarnBerry(nodeLinker: "node-modules" | "pnpm" | "pnp"): PackageManager {
  const yarn = yarnOf("@yarnpkg/cli-dist");
  return {
    name: `Yarn Berry (${nodeLinker})`,
    install: [...yarn, "install"],
    node: nodeLinker === "pnp" ? [...yarn, "node"] : node,
    files: (registry) => ({
      "yarn.lock": "",
      ".yarnrc.yml": JSON.stringify({
        nodeLinker,
        // The suite published the package seconds ago.
        npmScopes: { naru: { npmRegistryServer: registry, npmMinimalAgeGate: 0 } },
        unsafeHttpWhitelist: ["127.0.0.1"],
        globalFolder: ".cache",
        enableImmutableInstalls: false,
        enableScripts: false,
        enableTelemetry: false,
      }),
    }),
  };
}

function yarnOf(name: keyof typeof dependencies): string[] {
  return [...node, path.join(directory, "node_modules", name, "bin/yarn.js")];
}

function npmrc(registry: string): Record<string, string> {
  return { ".npmrc": `@naru:registry=${registry}\n` };
}
