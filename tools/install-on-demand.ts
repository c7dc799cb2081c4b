import * as fs from "node:fs";
import * as path from "node:path";
import { runNpm } from "./run-npm.ts";

/**
 * Installs the locked dependencies of a maintainers' tool, which a normal install leaves out.
 * Does nothing if the lock file has not changed. Returns the `node_modules` directory.
 */
export function installOnDemand(directory: string): string {
  const modules = path.join(directory, "node_modules");
  const stamp = path.join(modules, ".naru-setup");
  const lock = fs.readFileSync(path.join(directory, "package-lock.json"), "utf8");
  if (fs.existsSync(stamp) && fs.readFileSync(stamp, "utf8") === lock) return modules;
  runNpm(["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", "."], directory);
  fs.writeFileSync(stamp, lock);
  return modules;
}
