/** Installs the runtimes and package managers listed in `node-versions/package.json`. */
import * as fs from "node:fs";
import * as path from "node:path";
import { cacheDirectory } from "@naru/harness/apache-kafka/installation";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { memoizedNeed } from "../runner/toolchains.ts";
import { npmProject } from "./npm-project.ts";

/** Directory of the version list and of the client program. */
export const nodeVersionsSource = path.join(import.meta.dirname, "../../programs/node-versions");
const directory = path.join(cacheDirectory, "node-versions");

export const nodeVersions: Prerequisite = memoizedNeed(async () => {
  if (process.platform !== "linux" || process.arch !== "x64") {
    return `the versions of Node are for linux-x64, this is ${process.platform}-${process.arch}`;
  }
  const manifest = fs.readFileSync(path.join(nodeVersionsSource, "package.json"), "utf8");
  return npmProject(directory, manifest).missing();
});

/** A Node.js that is too old for Naru. */
export const oldNode: string = path.join(directory, "node_modules/node-20/bin/node");

export function npmProgram(major: number): string {
  return path.join(directory, "node_modules", `npm-${major}`, "bin", "npm-cli.js");
}

export function toolBinary(name: "bun" | "deno" | "pnpm"): string {
  return path.join(directory, "node_modules", name, name === "bun" ? "bin" : "", name);
}
