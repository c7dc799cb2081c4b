// Packs packages as npm would publish them, each with the workspace packages that it needs, so that
// npm can install them into any project:
//
//   npm run pack [-- [--to DIR] PACKAGE ...]      e.g. npm run pack -- broker
//   npm install --save-dev packed/*.tgz           in the project
//
// Without names it packs all that `require` can load. DIR is `packed` unless it is named;
// what was packed there before is removed. Prints the files, one a line.
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { manifestsOf } from "./tidy/manifests.ts";
import { standIns } from "./tidy/rooms.ts";
import { readTree } from "./tidy/tree.ts";

const root = path.dirname(import.meta.dirname);
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { to: { type: "string", default: path.join(root, "packed") } },
});
const folder = path.resolve(values.to);
const manifests = manifestsOf(readTree(root)).filter((each) => each.folder.startsWith("packages/"));

const unknown = positionals.filter((name) => !manifests.some(isNamed(name)));
if (unknown.length > 0) {
  const known = manifests.map((each) => path.basename(each.folder)).join(", ");
  console.error(`pack: no package is named '${unknown.join("', '")}', expected one of: ${known}.`);
  process.exit(2);
}

function packedFiles() {
  return fs.readdirSync(folder).filter((name) => /^naru-.*\.tgz$/.test(name));
}

function isNamed(name) {
  return (manifest) => manifest.folder === `packages/${name}` || manifest.name === name;
}

const packed = new Set(
  positionals.length > 0
    ? manifests.filter((manifest) => positionals.some((name) => isNamed(name)(manifest)))
    : manifests.filter(
        ({ name, commonJsEntries }) => commonJsEntries.length > 0 || standIns.includes(name),
      ),
);
// A set that grows while it is walked: the packages that those need are packed as well.
for (const { dependencies } of packed) {
  for (const each of manifests) if (each.name in dependencies) packed.add(each);
}

fs.mkdirSync(folder, { recursive: true });
for (const name of packedFiles()) fs.rmSync(path.join(folder, name));
const words = ["pack", "--silent", "--pack-destination", folder];
const workspaces = [...packed].flatMap((manifest) => ["-w", manifest.folder]);
const { status } = spawnSync("npm", [...words, ...workspaces], {
  cwd: root,
  stdio: ["ignore", "ignore", "inherit"],
  shell: process.platform === "win32",
});
if (status !== 0) {
  console.error(`pack: 'npm ${words.join(" ")}' ended with ${status}, expected 0.`);
  process.exit(1);
}
for (const name of packedFiles()) console.log(path.join(folder, name));
