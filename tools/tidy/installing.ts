import type { Finding } from "./finding.ts";
import { importsOf, packageNameOf } from "./imports.ts";
import { manifestsOf } from "./manifests.ts";
import type { Tree } from "./tree.ts";

interface PeersJson {
  peerDependencies?: Record<string, string>;
  peerDependenciesMeta?: Record<string, { optional?: boolean }>;
}

/** Checks that optional peers accept any version. npm enforces a range even if it is never used. */
export function checkOptionalPeers(tree: Tree): Finding[] {
  return tree
    .filter((file) => /^(packages\/[^/]+\/)?package\.json$/.test(file.path))
    .flatMap((file) => {
      const { peerDependencies = {}, peerDependenciesMeta = {} }: PeersJson = JSON.parse(file.text);
      return Object.entries(peerDependencies)
        .filter(([name, range]) => peerDependenciesMeta[name]?.optional === true && range !== "*")
        .map(([name]) => ({
          file: file.path,
          message: `restricts the optional peer ${name}. Use "*", and check it where it is loaded.`,
        }));
    });
}

/** Checks that the README of an `@naru/*` package imports only Naru packages that it installs. */
export function checkReadmeImports(tree: Tree): Finding[] {
  return manifestsOf(tree)
    .filter(({ directory, name }) => directory.startsWith("packages/") && name.startsWith("@naru/"))
    .flatMap(({ directory, name, dependencies }) => {
      const file = `${directory}/README.md`;
      const installed = [name, ...Object.keys(dependencies)];
      return importsOf(tree.find(({ path }) => path === file)?.text ?? "")
        .filter(({ specifier }) => /^@?naru(\/|$)/.test(specifier))
        .filter(({ specifier }) => !installed.includes(packageNameOf(specifier)))
        .map(({ specifier, line }) => ({
          file,
          line,
          message: `imports ${specifier}, which ${name} does not install.`,
        }));
    });
}
