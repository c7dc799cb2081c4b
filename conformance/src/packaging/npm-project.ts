import * as fs from "node:fs";
import * as path from "node:path";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { memoizedNeed, runBuildStep } from "../runner/toolchains.ts";

/**
 * The test projects have no lock files. npm ignores versions published after this time, so that a
 * new release of a transitive dependency cannot fail a suite. Advance it with each upgrade.
 */
const PUBLISHED_BEFORE = "2027-01-08T12:00:00Z";

export const npmInstallFlags = [
  `--before=${PUBLISHED_BEFORE}`,
  "--ignore-scripts",
  "--no-audit",
  "--no-fund",
  "--loglevel=error",
];

/**
 * Installs a manifest's dependencies into a directory, which is cached until the manifest changes.
 */
export function npmProject(directory: string, manifest: string): Prerequisite {
  return memoizedNeed(async () => {
    const markerFile = path.join(directory, "complete");
    if (fs.existsSync(markerFile) && fs.readFileSync(markerFile, "utf8") === manifest)
      return undefined;
    fs.rmSync(directory, { recursive: true, force: true });
    fs.mkdirSync(directory, { recursive: true });
    fs.writeFileSync(path.join(directory, "package.json"), manifest);
    const problem = await runBuildStep("npm", ["install", ...npmInstallFlags], directory);
    if (problem === undefined) fs.writeFileSync(markerFile, manifest);
    return problem;
  });
}
