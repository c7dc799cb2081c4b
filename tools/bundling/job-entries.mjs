import * as fs from "node:fs";
import * as path from "node:path";

/** The sources below a folder, without tests and their data. */
export function sourceFiles(folder) {
  if (!fs.existsSync(folder)) return [];
  return fs
    .readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/\.test\.ts$|(^|[\\/])testdata[\\/]/.test(name))
    .map((name) => path.join(folder, name));
}

/**
 * The entries of a bundle for what worker threads run, by name. Jobs are found by their file name
 * alone, so no two may share one.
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
