import * as fs from "node:fs";
import * as path from "node:path";

/** Returns the source files under a directory, excluding tests and test data. */
export function sourceFiles(folder) {
  if (!fs.existsSync(folder)) return [];
  return fs
    .readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter(
      (name) => name.endsWith(".ts") && !/\.(test|fixture)\.ts$|(^|[\\/])testdata[\\/]/.test(name),
    )
    .map((name) => path.join(folder, name));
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
