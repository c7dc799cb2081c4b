// Publishes the tarballs that `npm run pack` wrote. It needs no installed dependency.
//
// A run that failed can be repeated, because identical published tarballs are skipped.
import { execFileSync, spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { parseArgs } from "node:util";
import { runNpm } from "../run-npm.ts";

const USAGE = "Usage: node tools/publishing/publish.ts DIRECTORY --registry URL [--provenance]";

interface Tarball {
  readonly file: string;
  readonly name: string;
  readonly version: string;
  readonly integrity: string;
}

function main(): void {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { registry: { type: "string" }, provenance: { type: "boolean", default: false } },
  });
  const [directory] = positionals;
  // There is no default registry, so that a rehearsal cannot publish by accident.
  if (directory === undefined || !URL.canParse(values.registry ?? "")) throw new Error(USAGE);
  // A registry that is configured for the scope would override --registry.
  const registry = [`--registry=${values.registry}`, `--@naru:registry=${values.registry}`];

  const tarballs = fs.globSync("naru-*.tgz", { cwd: directory }).toSorted();
  if (tarballs.length === 0) throw new Error(`${directory} has no tarballs. Run 'npm run pack'.`);
  const pending = tarballs
    .map((name) => readTarball(path.resolve(directory, name)))
    .filter((tarball) => !isPublished(tarball, registry));

  const flags = ["--access=public", "--loglevel=warn", `--provenance=${values.provenance}`];
  for (const { file, name, version } of pending) {
    runNpm(["publish", file, ...flags, ...registry], directory);
    console.log(`publish: published ${name}@${version}.`);
  }
  console.log(`publish: ${pending.length} published, ${tarballs.length - pending.length} skipped.`);
}

function readTarball(file: string): Tarball {
  const manifest = execFileSync("tar", ["-xzOf", file, "package/package.json"], {
    encoding: "utf8",
  });
  const { name, version } = JSON.parse(manifest);
  const integrity = `sha512-${hash("sha512", fs.readFileSync(file), "base64")}`;
  return { file, name, version, integrity };
}

/** Returns whether the registry has this tarball. Throws if its version has other contents. */
function isPublished({ name, version, integrity }: Tarball, registry: readonly string[]): boolean {
  const args = ["view", `${name}@${version}`, "dist.integrity", "--json", ...registry];
  const { stdout, stderr, status } = spawnSync("npm", args, { encoding: "utf8" });
  const response = JSON.parse(stdout || "null");
  if (response?.error?.code === "E404") return false;
  if (status !== 0) throw new Error(`Cannot look up ${name}@${version}.\n${stderr}`);

  // npm 12 prints a list where earlier versions print a single value.
  if ([response].flat().includes(integrity)) return true;
  throw new Error(
    `${name}@${version} is already published with other contents. Run 'npm run set-version' with a new version.`,
  );
}

try {
  main();
} catch (error) {
  console.error(`publish: ${(error as Error).message}`);
  process.exitCode = 1;
}
