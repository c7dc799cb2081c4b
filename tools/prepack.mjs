// Builds one of the `@naru/*` packages before npm packs it, and copies the license into it.
//
//   npm pack -w packages/broker      (or `npm publish`; the working directory is the package's)
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { compile, writeDeclarations } from "./bundling/declarations.mjs";
import { bundleLibrary, entryPointsOf } from "./bundling/library.mjs";
import { writeThirdPartyFiles } from "./bundling/third-party.mjs";
import { writePage } from "./console-page.mjs";

const root = path.dirname(import.meta.dirname);
const directory = process.cwd();
const manifest = JSON.parse(fs.readFileSync(path.join(directory, "package.json"), "utf8"));

function run(script, ...args) {
  // Redirects stdout to stderr, because npm prints the tarball's name on stdout.
  const toolArgs = [path.join(root, "tools", script), ...args];
  const { status } = spawnSync(process.execPath, toolArgs, { stdio: ["ignore", 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}

function clientBundle() {
  const client = path.join(root, "packages/client");
  const json = JSON.parse(fs.readFileSync(path.join(client, "package.json"), "utf8"));
  const entryPoints = entryPointsOf(json, (_, target) => path.join(client, target["@naru/source"]));
  return { manifest: json, entryPoints, outDir: path.join(client, "dist/bundle") };
}

// The compiler never removes the output of a source file that was deleted.
fs.rmSync(path.join(directory, "dist"), { recursive: true, force: true });
if (manifest.name === "@naru/kafkajs") {
  run("kafkajs-bundle.mjs");
} else {
  compile(directory);
  const isClient = manifest.name === "@naru/client";
  // The types of the other packages refer to those of the client.
  if (isClient || "@naru/client" in manifest.dependencies) writeDeclarations(clientBundle());
  if (isClient) await bundleLibrary(clientBundle());
  else if (manifest.exports["."].require) run("commonjs.mjs", path.basename(directory));
}
if (manifest.name === "@naru/console") {
  const outDir = path.join(directory, "dist");
  writeThirdPartyFiles({ manifest, sources: await writePage(path.join(outDir, "page")), outDir });
}
for (const name of ["LICENSE", "NOTICE"]) {
  fs.copyFileSync(path.join(root, name), path.join(directory, name));
}
