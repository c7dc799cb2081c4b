import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { pathToFileURL } from "node:url";

const root = path.resolve(import.meta.dirname, "../../..");
const tsc = path.join(root, "node_modules/typescript/bin/tsc");
const options =
  "--ignoreConfig --noCheck --noResolve --skipLibCheck --target es2022 --module nodenext";

const flagsOf = {
  standard: [],
  legacy: ["--experimentalDecorators", "--emitDecoratorMetadata"],
};

/**
 * Imports a file of `conformance` that has decorators, which Node cannot read. The compiler does
 * not check it: types are the matter of `npm run check`.
 */
export async function importCompiled(name: string, kind: keyof typeof flagsOf): Promise<unknown> {
  // Below the repository, so that packages are found.
  const cache = path.join(root, "node_modules/.cache");
  fs.mkdirSync(cache, { recursive: true });
  const folder = fs.mkdtempSync(path.join(cache, "decorators-"));
  try {
    const source = path.join(root, "conformance", name);
    const words = [source, ...options.split(" "), ...flagsOf[kind], "--outDir", folder];
    execFileSync(process.execPath, [tsc, ...words], { stdio: "inherit" });
    const file = path.join(folder, path.basename(name, ".ts"));
    return await import(pathToFileURL(`${file}.js`).href);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}
