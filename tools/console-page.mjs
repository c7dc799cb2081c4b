// Builds the console's web page from packages/console/page: a script, a style sheet, the HTML and
// an icon. Plain JavaScript, like the bundler that calls it.
import * as fs from "node:fs";
import * as path from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const directory = fileURLToPath(new URL("../packages/console", import.meta.url));
const pageDirectory = path.join(directory, "page");

export function pageSources() {
  return fs
    .readdirSync(pageDirectory, { recursive: true, encoding: "utf8" })
    .map((name) => path.join(pageDirectory, name));
}

function bundlePage() {
  const diffLicense = fs.readFileSync(
    path.join(directory, "../../node_modules/diff/LICENSE"),
    "utf8",
  );
  return build({
    absWorkingDir: directory,
    metafile: true,
    entryPoints: ["main.tsx", "main.css", "index.html", "icon.svg"].map((name) =>
      path.join(pageDirectory, name),
    ),
    loader: { ".html": "copy", ".svg": "copy" },
    outdir: "page",
    write: false,
    bundle: true,
    minify: true,
    format: "esm",
    charset: "utf8",
    target: "es2023",
    conditions: ["@naru/source"],
    banner: {
      js: `/*! With Preact, (c) Jason Miller, and uPlot, (c) Leon Sorokin: MIT License.\nWith jsdiff: ${diffLicense} */`,
    },
    logLevel: "warning",
  });
}

/** Builds the page in memory, and returns the contents of its files by name. */
export async function buildPage() {
  const { outputFiles } = await bundlePage();
  return new Map(outputFiles.map((file) => [path.basename(file.path), file.text]));
}

/** Writes the page, and returns the paths of the source files that it contains. */
export async function writePage(outDir) {
  fs.mkdirSync(outDir, { recursive: true });
  const { outputFiles, metafile } = await bundlePage();
  for (const { path: file, text } of outputFiles)
    fs.writeFileSync(path.join(outDir, path.basename(file)), text);
  return Object.keys(metafile.inputs).map((file) => path.resolve(directory, file));
}
