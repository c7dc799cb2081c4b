// Packs packages as npm would publish them.
//
//   npm run pack [-- [--to DIR] PACKAGE ...]      for example: npm run pack -- client
//
// Without names it packs every package. DIR defaults to `packed`, and tarballs from an earlier run
// are removed from it. Prints the path of each tarball.
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { runNpm } from "./run-npm.ts";

/** The published packages, with the arguments that select each for `npm pack`. */
const packages = new Map([
  ["naru", []],
  ["client", ["-w", "packages/client"]],
  ["kafkajs", ["-w", "packages/kafkajs"]],
]);

const root = path.dirname(import.meta.dirname);
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { to: { type: "string", default: path.join(root, "packed") } },
});
const destination = path.resolve(values.to);

function selectionOf(name) {
  const selection = packages.get(name.replace(/^@naru\//, ""));
  if (selection !== undefined) return selection;

  console.error(
    `pack: '${name}' is not a published package. Choose from: ${[...packages.keys()].join(", ")}. ` +
      "The naru package contains all other libraries.",
  );
  return process.exit(2);
}

function tarballs() {
  return fs.readdirSync(destination).filter((name) => /^naru-.*\.tgz$/.test(name));
}

const selections = new Set(
  positionals.length > 0 ? positionals.map(selectionOf) : packages.values(),
);

fs.mkdirSync(destination, { recursive: true });
for (const name of tarballs()) fs.rmSync(path.join(destination, name));
for (const selection of selections)
  runNpm(["pack", "--silent", "--pack-destination", destination, ...selection], root);
for (const name of tarballs()) console.log(path.join(destination, name));
