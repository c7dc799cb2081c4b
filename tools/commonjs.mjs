// Builds the CommonJS version of packages: one bundle and one declaration file per entry point.
//
//   node tools/commonjs.mjs broker [client ...]
//
// An entry point is built if package.json gives it a `require` condition, as the broker's does.
// `npm run check` then reports the dependencies that the package must declare. Workspace
// dependencies are bundled, unless they have their own CommonJS build. npm dependencies stay
// external. Types are read from `dist`, so run `tsc -b` first.
import * as fs from "node:fs";
import * as path from "node:path";
import { build } from "esbuild";
import { commonJsOptions } from "./commonjs-options.mjs";
import { extractTypes } from "./extract-types.mjs";
import { jobEntries, sourceFiles } from "./bundling/job-entries.mjs";
import { bundledInto, manifestsOf } from "./tidy/manifests.ts";
import { readTree } from "./tidy/tree.ts";

const root = path.dirname(import.meta.dirname);
const manifests = manifestsOf(readTree(root));

async function bundle(manifest, parts) {
  const directory = path.join(root, manifest.directory);
  const outDirectory = path.dirname(path.join(directory, manifest.commonJsEntries[0].file));
  const bundled = new Set(parts.map(({ name }) => name));
  const dependencyNames = [manifest, ...parts].flatMap((part) =>
    Object.keys({ ...part.dependencies, ...part.optionalDependencies, ...part.peerDependencies }),
  );
  const entries = manifest.commonJsEntries.map(({ source, file }) => [
    path.basename(file, ".js"),
    path.join(directory, source),
  ]);
  const files = [manifest, ...parts].flatMap((part) =>
    sourceFiles(path.join(root, part.directory, "src")),
  );
  fs.rmSync(outDirectory, { recursive: true, force: true });
  await build({
    ...commonJsOptions(directory),
    entryPoints: { ...Object.fromEntries(entries), ...jobEntries(files) },
    outdir: outDirectory,
    external: dependencyNames.filter((name) => !bundled.has(name)),
  });
  // Overrides `"type": "module"` of the enclosing package.
  fs.writeFileSync(path.join(outDirectory, "package.json"), `{ "type": "commonjs" }\n`);
}

for (const name of process.argv.slice(2)) {
  const manifest = manifests.find(({ directory }) => directory === `packages/${name}`);
  if (manifest === undefined || manifest.commonJsEntries.length === 0) {
    throw new Error(`packages/${name}: its package.json names nothing under 'require'.`);
  }
  const parts = bundledInto(manifest, manifests);
  await bundle(manifest, parts);
  for (const entry of manifest.commonJsEntries) {
    // Rolled up into one file, because CommonJS types cannot import the ES modules in `dist`.
    const untrimmedFilePath = path.join(root, manifest.directory, entry.types);
    const outputs = { dtsRollup: { enabled: true, untrimmedFilePath } };
    extractTypes({ manifest, entry, parts, outputs });
  }
}
