// Packs packages as npm would publish them, each with the workspace packages that it depends on.
//
//   npm run pack [-- [--to DIR] PACKAGE ...]      for example: npm run pack -- client
//   npm install packed/*.tgz                      in the project that uses them
//
// Without names it packs every package. DIR defaults to `toPack`, and tarballs from an earlier run
// are removed from it. Prints the path of each tarball.
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { runNpm } from "./run-npm.ts";
import { manifestsOf } from "./tidy/manifests.ts";

const root = path.dirname(import.meta.dirname);
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { to: { type: "string", default: path.join(root, "packed") } },
});
const destination = path.resolve(values.to);
const [naru, ...workspaces] = manifestsOf(
  fs
    .globSync(["package.json", "packages/*/package.json"], { cwd: root })
    .toSorted()
    .map((file) => ({
      path: file.replaceAll(path.sep, "/"),
      text: fs.readFileSync(path.join(root, file), "utf8"),
    })),
);
const scopedPackages = workspaces.filter(
  ({ name, directory }) => name === directory.replace("packages", "@naru"),
);

function manifestNamed(name) {
  if (name === "naru" || name === "cli") return naru;
  const found = scopedPackages.find((each) => each.name === name || each.name === `@naru/${name}`);
  if (found !== undefined) return found;
  const knownNames = scopedPackages.map(({ directory }) => path.basename(directory)).join(", ");
  console.error(`pack: there is no package '${name}'. Choose from: naru, ${knownNames}.`);
  return process.exit(2);
}

function tarballs() {
  return fs.readdirSync(destination).filter((name) => /^naru-.*\.tgz$/.test(name));
}

function npmPack(...selection) {
  runNpm(["pack", "--silent", "--pack-destination", destination, ...selection], root);
}

const toPack = new Set(
  positionals.length > 0 ? positionals.map(manifestNamed) : [naru, ...scopedPackages],
);
// The set grows while it is iterated.
for (const { dependencies } of toPack) {
  for (const each of scopedPackages) if (each.name in dependencies) toPack.add(each);
}

fs.mkdirSync(destination, { recursive: true });
for (const name of tarballs()) fs.rmSync(path.join(destination, name));
if (toPack.delete(naru)) npmPack();
if (toPack.size > 0) npmPack(...[...toPack].flatMap(({ directory }) => ["-w", directory]));
for (const name of tarballs()) console.log(path.join(destination, name));
