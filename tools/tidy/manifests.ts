import { packageLayers, selfContainedPackages } from "./import-rules.ts";
import type { Tree } from "./tree.ts";

/** The fields of a package.json that the checks use. */
export interface Manifest {
  readonly directory: string;
  readonly name: string;
  readonly version: string;
  readonly dependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
  readonly peerDependencies: Readonly<Record<string, string>>;
  readonly optionalDependencies: Readonly<Record<string, string>>;
  readonly commonJsEntries: readonly CommonJsEntry[];
}

/** An entry point with a `require` condition. Paths are relative to the package directory. */
export interface CommonJsEntry {
  readonly source: string;
  /** The bundle that `require` loads. */
  readonly file: string;
  readonly types: string;
}

interface ExportTarget {
  "@naru/source"?: string;
  require?: { types: string; default: string };
}

interface PackageJson {
  name: string;
  version: string;
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
  peerDependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
  exports?: Record<string, string | ExportTarget>;
}

/**
 * Returns all package.json files of the tree. The root's is first, and has an empty `directory`.
 */
export function manifestsOf(tree: Tree): Manifest[] {
  return tree
    .filter((file) => /^((packages|examples)\/[^/]+\/|[^/]+\/)?package\.json$/.test(file.path))
    .map((file) => {
      const json: PackageJson = JSON.parse(file.text);
      return {
        directory: file.path.slice(0, -"package.json".length).replace(/\/$/, ""),
        name: json.name,
        version: json.version,
        dependencies: json.dependencies ?? {},
        devDependencies: json.devDependencies ?? {},
        peerDependencies: json.peerDependencies ?? {},
        optionalDependencies: json.optionalDependencies ?? {},
        commonJsEntries: Object.values(json.exports ?? {}).flatMap(commonJsEntry),
      };
    })
    .toSorted((left, right) => left.directory.length - right.directory.length);
}

/** Returns the manifest of the nearest directory that contains the file. */
export function manifestFor(manifests: readonly Manifest[], name: string): Manifest | undefined {
  return manifests.findLast(
    (manifest) => manifest.directory === "" || name.startsWith(`${manifest.directory}/`),
  );
}

/**
 * Returns the workspace packages that are bundled into the CommonJS build of `manifest`. These are
 * its transitive workspace dependencies, except those that have their own CommonJS build.
 */
export function bundledInto(manifest: Manifest, manifests: readonly Manifest[]): Manifest[] {
  const bundled = new Set<Manifest>();
  const visit = (dependent: Manifest): void => {
    const { dependencies, devDependencies } = dependent;
    for (const name of Object.keys(
      selfContainedPackages.includes(dependent.name) ? devDependencies : dependencies,
    )) {
      // Other development dependencies are only for tests.
      if (packageLayers[dependent.name]?.includes(name) === false) continue;
      const sibling = manifests.find((each) => each.name === name);
      if (sibling === undefined || sibling.commonJsEntries.length > 0) continue;
      if (bundled.has(sibling)) continue;
      bundled.add(sibling);
      visit(sibling);
    }
  };
  visit(manifest);
  return [...bundled];
}

function commonJsEntry(target: string | ExportTarget): CommonJsEntry[] {
  if (typeof target === "string" || target.require === undefined) return [];
  const { default: file, types } = target.require;
  return [{ source: target["@naru/source"] ?? "", file, types }];
}
