import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const root = path.resolve(import.meta.dirname, "../..");
const tsc = path.join(root, "node_modules/typescript/bin/tsc");
const options =
  "--ignoreConfig --noCheck --noResolve --skipLibCheck --target es2022 --module nodenext";

const flagsOf = {
  standard: [],
  legacy: ["--experimentalDecorators", "--emitDecoratorMetadata"],
};

/**
 * Compiles and imports a file that has decorators, which Node.js cannot run. Types are not checked
 * here; `npm run check` does that.
 */
export async function importCompiled(file: URL, kind: keyof typeof flagsOf): Promise<unknown> {
  // The output is inside the repository, so that its imports resolve.
  const cache = path.join(root, "node_modules/.cache");
  fs.mkdirSync(cache, { recursive: true });
  const directory = fs.mkdtempSync(path.join(cache, "decorators-"));
  try {
    const source = fileURLToPath(file);
    const directories = ["--rootDir", path.dirname(source), "--outDir", directory];
    const args = [source, ...options.split(" "), ...flagsOf[kind], ...directories];
    execFileSync(process.execPath, [tsc, ...args], { stdio: "inherit" });
    const compiled = path.join(directory, path.basename(source, ".ts"));
    return await import(pathToFileURL(`${compiled}.js`).href);
  } finally {
    fs.rmSync(directory, { recursive: true });
  }
}
