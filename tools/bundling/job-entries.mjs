import * as fs from "node:fs";
import * as path from "node:path";

/** Returns the source files under a directory, excluding tests and test data. */
export function sourceFiles(directory) {
  if (!fs.existsSync(directory)) return [];
  return fs
    .readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter(
      (name) => name.endsWith(".ts") && !/\.(test|fixture)\.ts$|(^|[\\/])testdata[\\/]/.test(name),
    )
    .map((name) => path.join(directory, name));
}

/**
 * Returns the bundle entry points of worker-thread jobs, by name. Jobs are located by file name
 * alone, so the names must be unique.
 */
export function jobEntries(files) {
  const entries = {};
  for (const file of files.filter((each) => each.endsWith(".job.ts"))) {
    const name = path.basename(file, ".ts");
    if (entries[name] !== undefined) {
      throw new Error(`bundle: ${file} and ${entries[name]} have one name. Rename one of them.`);
    }
    entries[name] = file;
  }
  return entries;
}
