// Writes the type declarations of a bundle. They are the compiler's own files, copied into
// `types/` with imports of workspace packages turned into relative paths.
//
// A project with `declaration: true` must be able to name every type that it infers. Each file
// therefore exports all its types, and package.json exports the files as `./types/*`.
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { fileURLToPath } from "node:url";

const packagesDir = fileURLToPath(new URL("../../packages", import.meta.url));
const IMPORT = /(?<=\bfrom |\bimport ?\(?)"(\.{1,2}\/[^"]+\.ts|@naru\/[^"]+)"/g;
// Private members make a class nominal. Without them, a `Kafka` from `@naru/client` is assignable
// to one from `naru/client`, as it is interchangeable at run time.
const PRIVATE_MEMBERS = /^ *#private;\n/gm;
const UNEXPORTED_TYPE = /^(?=interface |declare (abstract )?class )/gm;

/** Runs the compiler in a package or at the root. Exits if it reports an error. */
export function compile(directory) {
  const tsc = path.join(packagesDir, "../node_modules/typescript/bin/tsc");
  const options = { cwd: directory, stdio: ["ignore", 2, 2] };
  const { status } = spawnSync(process.execPath, [tsc, "-b", "tsconfig.build.json"], options);
  if (status !== 0) process.exit(status ?? 1);
}

/** Writes NAME.d.cts and NAME.d.mts for each entry point, and the files that they import. */
export function writeDeclarations({ entryPoints, outDir }) {
  const typesDir = path.join(outDir, "types");
  const outputPathOf = (source) =>
    path.join(typesDir, path.relative(packagesDir, source).replace(/[\\/]src(?=[\\/])/, ""));
  fs.rmSync(typesDir, { recursive: true, force: true });
  // The set grows while it is iterated.
  const sources = new Set(entryPoints.map(({ source }) => source));
  for (const source of sources) {
    const text = declarationOf(source).replaceAll(IMPORT, (_, specifier) => {
      const imported = resolve(specifier, source);
      sources.add(imported);
      return specifierOf(outputPathOf(imported), path.dirname(outputPathOf(source)));
    });
    fs.mkdirSync(path.dirname(outputPathOf(source)), { recursive: true });
    fs.writeFileSync(outputPathOf(source).replace(/\.ts$/, ".d.ts"), text);
  }
  fs.writeFileSync(path.join(typesDir, "package.json"), `{ "type": "commonjs" }\n`);
  for (const { name, source } of entryPoints) {
    const text = `export * from ${specifierOf(outputPathOf(source), outDir)};\n`;
    for (const extension of ["d.cts", "d.mts"]) {
      fs.writeFileSync(path.join(outDir, `${name}.${extension}`), text);
    }
  }
}

function declarationOf(source) {
  const [name, , ...rest] = path.relative(packagesDir, source).split(path.sep);
  const compiled = path.join(packagesDir, name, "dist", ...rest).replace(/\.ts$/, ".d.ts");
  return fs
    .readFileSync(compiled, "utf8")
    .replaceAll(PRIVATE_MEMBERS, "")
    .replaceAll(UNEXPORTED_TYPE, "export ");
}

function resolve(specifier, importer) {
  if (specifier.startsWith(".")) return path.resolve(path.dirname(importer), specifier);
  const [, name, ...subpath] = specifier.split("/");
  const manifest = fs.readFileSync(path.join(packagesDir, name, "package.json"), "utf8");
  const { exports } = JSON.parse(manifest);
  const pattern = [".", ...subpath.slice(0, -1), "*"].join("/");
  const target = exports[[".", ...subpath].join("/")] ?? exports[pattern];
  return path.join(packagesDir, name, target["@naru/source"].replace("*", subpath.at(-1)));
}

function specifierOf(file, directory) {
  const relative = path.relative(directory, file).replaceAll(path.sep, "/");
  return `"${relative.startsWith(".") ? "" : "./"}${relative.replace(/\.ts$/, ".js")}"`;
}
