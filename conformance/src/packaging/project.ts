/** Installs the packed packages into an empty project, as a user would. */
import { hash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import conformance from "../../package.json" with { type: "json" };
import { manifestsOf } from "../../../tools/tidy/manifests.ts";
import { readTree } from "../../../tools/tidy/tree.ts";
import { cacheFolder } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import type { Need } from "@naru/harness/prerequisites";
import { npmProject, npmInstallFlags } from "./npm-project.ts";

const root = path.join(import.meta.dirname, "..", "..", "..");
const toolsManifest = path.join(root, "conformance/programs/test-runners/package.json");
/** The project lies below the tools, where Node finds them and npm leaves them alone. */
const toolsFolder = path.join(cacheFolder, "test-runners");
/** Checkouts share the cache, and must not replace each other's tarballs and projects. */
const projectsFolder = path.join(toolsFolder, hash("sha256", root).slice(0, 8));
const PACK_LIMIT_MS = 400_000;

/** Jest, vitest, publint and are-the-types-wrong, in the versions that `test-runners` names. */
export const testRunners: Need = npmProject(toolsFolder, fs.readFileSync(toolsManifest, "utf8"));

/** The main file of a tool that `testRunners` brought. */
export function toolFile(file: string): string {
  return path.join(toolsFolder, "node_modules", file);
}

/** A project that has only what npm installed from the packed packages, and their peers. */
export interface PackedProject {
  readonly folder: string;
  /** What npm packed. */
  readonly files: readonly string[];
  /** The names of the packages that `require` can load. */
  readonly packages: readonly string[];
  readonly tarballOf: (name: string) => string;
}

/** The version that `@naru/nestjs` is developed with. */
export const ownNestVersion = conformance.dependencies["@nestjs/core"];

/** NestJS in a version, and what it needs beside it. */
export function nestPackages(version: string): string[] {
  const { rxjs, "reflect-metadata": metadata } = conformance.dependencies;
  const nest = ["common", "core"].map((name) => `@nestjs/${name}@${version}`);
  return [...nest, `rxjs@${rxjs}`, `reflect-metadata@${metadata}`];
}

let made: Promise<PackedProject> | undefined;

/** Packs and installs once, however many suites ask. */
export function packedProject(): Promise<PackedProject> {
  made ??= make();
  return made;
}

/** Packs these packages, or all of them, and returns the files. */
export async function pack(folder: string, names: readonly string[] = []): Promise<string[]> {
  const words = [path.join(root, "tools/pack.mjs"), "--to", folder, ...names];
  const files = await output(process.execPath, words, { cwd: root, limitMs: PACK_LIMIT_MS });
  return files.trim().split("\n");
}

/** Makes a project with these packages, each a file or a name with its version. */
export async function install(name: string, packages: readonly string[]): Promise<string> {
  const folder = path.join(projectsFolder, name);
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, "package.json"), `{ "private": true }\n`);
  const words = ["install", ...npmInstallFlags, ...packages];
  await output("npm", words, { cwd: folder, limitMs: PACK_LIMIT_MS });
  return folder;
}

async function make(): Promise<PackedProject> {
  const tarballs = path.join(projectsFolder, "tarballs");
  const files = await pack(tarballs);
  const folder = await install("project", [...files, ...nestPackages(ownNestVersion)]);
  const required = manifestsOf(readTree(root)).filter((each) => each.commonJsEntries.length > 0);
  const tarballOf = (name: string): string =>
    path.join(tarballs, `${name.replace("@", "").replace("/", "-")}-${conformance.version}.tgz`);
  return { folder, files, packages: required.map(({ name }) => name), tarballOf };
}
