// Converts the tables in tools/tidy/import-rules.ts to lint overrides that restrict imports.
import { builtinModules } from "node:module";
import {
  directoryLayers,
  isInTestDirectory,
  nodeDirectories,
  packageLayers,
  ioTestSuffixes,
  testModules,
} from "./tidy/import-rules.ts";

interface Ban {
  readonly regex: string;
  readonly message: string;
}

interface Override {
  readonly files: string[];
  readonly rules: Record<string, ["error", { patterns: Ban[] }]>;
}

/** The lint message for direct use of time, randomness or I/O. */
export const useRuntimeMessage = "Take it from the Runtime that is passed in (packages/runtime).";

/** Forbids all Node.js built-in modules except those in `allowed`. */
function nodeBan(allowed: readonly string[], message: string): Ban {
  const forbidden = builtinModules
    .map((name) => name.replace(/^node:/, ""))
    .filter((name) => !allowed.includes(`node:${name}`));
  return { regex: `^(node:)?(${forbidden.join("|")})$`, message };
}

const bans = {
  node: nodeBan([], useRuntimeMessage),
  nodeInTests: nodeBan(
    testModules,
    "A quick test has no files, sockets or clock of its own; a *.cluster.test.ts may.",
  ),
};

/** Forbids every workspace package that `name` may not import. */
function packageBan(name: string): Ban {
  const allowed = packageLayers[name] ?? [];
  const forbidden = Object.keys(packageLayers).filter((other) => !allowed.includes(other));
  return {
    regex: `^(${forbidden.join("|")})(/|$)`,
    message: `${name} may import only: ${allowed.join(", ") || "no workspace package"}.`,
  };
}

/** Forbids every sibling directory in a package that `directory` may not import. */
function directoryBan(name: string, directory: string): Ban {
  const layers = directoryLayers[name]!;
  const allowed = layers[directory] ?? [];
  const forbidden = Object.keys(layers).filter(
    (other) => other !== directory && !allowed.includes(other),
  );
  return {
    regex: `^(\\.\\./)+(${forbidden.join("|")})/`,
    message: `${name}/src/${directory} may import only: ${allowed.join(", ") || "no other folder"}.`,
  };
}

function override(files: string[], patterns: Ban[]): Override {
  return { files, rules: { "eslint/no-restricted-imports": ["error", { patterns }] } };
}

/**
 * The last matching override replaces the rule's whole list, so each one repeats the layer bans.
 */
function overridesOf(directory: string, layers: Ban[]): Override[] {
  const ioTestGlobs = ioTestSuffixes.map((suffix) => `${directory}/**/*${suffix}`);
  return [
    override([`${directory}/**`], [...layers, bans.node]),
    override([`${directory}/**/*.{test,fixture}.ts`], [...layers, bans.nodeInTests]),
    override(ioTestGlobs, layers),
  ];
}

function packageDirectory(name: string): string {
  return `packages/${name === "naru" ? "cli" : name.slice("@naru/".length)}`;
}

function layersOf(directory: string): Ban[] {
  if (isInTestDirectory(directory)) return [];
  const name = Object.keys(packageLayers).find((each) =>
    directory.startsWith(`${packageDirectory(each)}/`),
  );
  return name === undefined ? [] : [packageBan(name)];
}

/** The import overrides, ordered from general to specific, because the last match wins. */
export const importOverrides: Override[] = [
  ...Object.keys(packageLayers).flatMap((name) =>
    overridesOf(packageDirectory(name), [packageBan(name)]),
  ),
  ...Object.entries(directoryLayers).flatMap(([name, layers]) =>
    Object.keys(layers).flatMap((directory) =>
      overridesOf(`packages/${name}/src/${directory}`, [
        packageBan(`@naru/${name}`),
        directoryBan(name, directory),
      ]),
    ),
  ),
  // Tests in a package's `test` directory may import other packages; tidy checks its manifest.
  override(["packages/*/test/**"], [bans.nodeInTests]),
  override(
    ioTestSuffixes.map((suffix) => `packages/*/test/**/*${suffix}`),
    [],
  ),
  ...nodeDirectories.map((directory) => override([`${directory}/**`], layersOf(`${directory}/`))),
  override(["packages/{cli,console}/test/**"], []),
];
