import * as fs from "node:fs";
import * as path from "node:path";
import type { Need } from "@naru/harness/prerequisites";
import { once, step } from "../runner/toolchains.ts";

export const npmQuietly = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];

/** Installs what a package.json names into a folder, which is kept until that text changes. */
export function npmProject(folder: string, manifest: string): Need {
  return once(async () => {
    const complete = path.join(folder, "complete");
    if (fs.existsSync(complete) && fs.readFileSync(complete, "utf8") === manifest) return undefined;
    fs.rmSync(folder, { recursive: true, force: true });
    fs.mkdirSync(folder, { recursive: true });
    fs.writeFileSync(path.join(folder, "package.json"), manifest);
    const fault = await step("npm", ["install", ...npmQuietly], folder);
    if (fault === undefined) fs.writeFileSync(complete, manifest);
    return fault;
  });
}
